import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover } from '../workbook/discover.ts';
import { loadStarter } from './starter-of.ts';

/** SHA-256 prefixes of the released starters. Changing a starter gives learners a merge conflict when they update. */
const released = {
  'task-01-log-replication': 'e065fb48dc2d86a1',
  'task-02-log-matching': '00e151e3f0c8c002',
  'task-03-commitment': '5bd45c69f9e0e255',
  'task-04-state-machine': '0eec9c251a269938',
  'task-05-election-restriction': '99926b9ea4720394',
  'task-06-live-commitment': '3c9f145c7f509563',
  'task-07-apply-channel': 'f4c61de75cf1c27d',
  'task-08-no-op': '02bf941790a90ec4',
  'task-09-snapshots': 'ca92de0781306115',
  'task-10-linearizable-kv': '0e2d9816346f8797',
  'task-11-paxos-prepare': '0eda906c435c46dd',
  'task-12-paxos-accept': '74d5cad9ecf4c89a',
  'task-13-paxos-safety': '4c907379e22d1b37',
  'task-14-multi-paxos': 'ca7033a7873874e9',
  'task-15-raft-vs-multi-paxos': '634dd541df30791e',
  'task-16-byzantine-faults': '99922526a33dbd78',
  'task-17-pbft': '83bbfcc632fd720e',
  'task-18-equivocation': '0364645c29d01efe',
  'task-19-fault-threshold': '0f48869d29a5f064',
  'task-20-tendermint': 'cdeb191c23501024',
};

const root = join(import.meta.dirname, '../..');
const { tasks } = await discover(root);

test.each(Object.entries(released))('the reference of %s generates the released starter', async (id, hash) => {
  const task = tasks.find((one) => one.id === id);
  const starter = (task && (await loadStarter(root, task))) ?? '';
  expect(createHash('sha256').update(starter).digest('hex').slice(0, 16)).toBe(hash);
});
