import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeCode, root } from '../../../testing/grade-code.ts';
import { discover } from '../../../grading/workbook/discover.ts';
import { keyEventsIn } from '../../../explain/transcript/event-log.ts';

const reference = readFileSync(join(root, 'solutions/electives/whole-raft/whole-raft.ts'), 'utf8');
const tests = (await discover(root)).tasks.find(({ id }) => id === 'whole-raft')?.manifest.tests ?? [];

/** Grades the step about restarts. */
async function failureWith(find: string, replacement: string) {
  const { failure } = await gradeCode('whole-raft', reference.replace(find, replacement), {
    wanted: (name) => tests.some((one) => one.name === name && one.step === 3),
    options: { seeds: null, firstSeed: 1, untilFailure: true },
  });
  return failure;
}

test.each([
  ['a vote is not written', 'votedFor = candidate;\n  void ctx.persist();', 'votedFor = candidate;', 'votedFor'],
  ['the vote is not durable', "'currentTerm', 'votedFor', ", "'currentTerm', ", 'votedFor'],
  [
    'a leader does not write its entry',
    'currentTerm, request });\n  void ctx.persist();',
    'currentTerm, request });',
    'log',
  ],
  ['the term is not durable', "'currentTerm', 'votedFor', ", "'votedFor', ", 'currentTerm'],
])('the fact names the lost field and the crashed server if %s', async (_, find, replacement, field) => {
  const failure = await failureWith(find, replacement);
  const crash = keyEventsIn(failure?.eventLog).find(({ sentence }) => sentence.includes('crashes'));
  expect(failure?.wrong).toEqual({ kind: 'disk', path: [field], node: crash?.sentence.match(/^S\d/)?.[0] });
});

test('the disk is not blamed for a vote that the server clears after its restart', async () => {
  const failure = await failureWith(
    'export function step(',
    `export function step(state, event, ctx) {
      if (event.kind === 'start') state.votedFor = null;
      return handle(state, event, ctx);
    }
    function handle(`,
  );
  expect([failure?.rule?.id, failure?.wrong?.kind]).toEqual(['ES', 'result']);
});
