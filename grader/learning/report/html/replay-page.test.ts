import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunResult } from '../../../grading/results/model.ts';
import { renderReplay } from './replay-page.ts';

test('lists every event of a run, and the lines of a table', async () => {
  const run = { during: 'a run', seed: 1, events: 1, hash: '' };
  const transcripts = [
    { ...run, lines: [], entries: [{ number: 7, at: 12, text: 'S1 gets a vote', more: ['S1 leads'] }] },
    { ...run, lines: ['messages 14'] },
  ];
  const tasks = [{ task: 'task-03-commitment', title: 'Commitment', tests: [{ name: 'elects', transcripts }] }];
  const page = await renderReplay(
    { tasks, firstSeed: 1 } as unknown as RunResult,
    null,
    join(import.meta.dirname, '../../../..'),
  );
  expect(page).toMatch(/#7 +12 ms {2}S1 gets a vote\n +S1 leads/);
  expect(page).toContain('messages 14');
});
