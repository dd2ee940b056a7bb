import { expect, test } from 'vitest';
import { shortestQuery } from './shell-arguments.ts';

test.for([
  ['two groups compete', 'a leader crashes', 'groups'],
  ['5 servers in groups', '3 servers in groups', '5 servers'],
  ['a leader, then none', 'a leader then none', 'leader, then'],
  ['a $12 replication', 'a $34 response', 'replication'],
  ['slow disks', 'slow disks and crashes', 'slow disks'],
])('tells "%s" from "%s" by "%s"', ([name = '', other = '', query]) => {
  expect(shortestQuery(name, (words) => !other.includes(words))).toBe(query);
});
