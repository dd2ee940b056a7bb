import { expect, test } from 'vitest';
import { designSummary } from './solutions.ts';

test.each([
  [
    '// Another correct design: the leader waits for each reply before it sends\n// any more entries to that follower. It is slow.\n\n// Unrelated.\n',
    'The leader waits for each reply before it sends any more entries to that follower.',
  ],
  [
    '// PreVote (Ongaro et al. §9.6). A server asks first. Then it runs.\r\n',
    'PreVote (Ongaro et al. §9.6). A server asks first.',
  ],
  ['// Another correct design: nextIndex advances early.\n', 'nextIndex advances early.'],
  ['export const a = 1; // A constant.\n', ''],
])('summarizes the design %j', (text, summary) => {
  expect(designSummary(text)).toBe(summary);
});
