import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { plant } from '../authoring/mutant.ts';
import { runVariants } from '../testing/harness/variants.ts';
import { causeIn } from './cause.ts';

// The reference stands in for one function after the other. Where a design goes another way than the reference, that mustn't count against it.

const root = join(import.meta.dirname, '../..');

async function causeOf(task: string, design: string, right: string, wrong: string, tests: RegExp) {
  const planted = await plant(readFileSync(join(root, 'solutions', task, 'accepted', `${design}.ts`), 'utf8'), {
    about: wrong,
    edits: [{ find: right, replace: wrong }],
  });
  if ('problem' in planted) throw new Error(planted.problem);
  const { result, forget } = await runVariants(root, [{ name: design, task, code: planted.code }], {
    wanted: (name) => tests.test(name),
  });
  forget();
  const [graded] = result.tasks;
  expect(graded?.tests.some(({ failure }) => failure)).toBe(true);
  return graded && causeIn(graded)?.function;
}

test('who gossips wrongly isn’t blamed for embedding nothing', { timeout: 120_000 }, async () => {
  expect(
    await causeOf(
      'task-18-equivocation',
      'gossip',
      'news.length > 0',
      'news.length > 1',
      /brings both halves together/,
    ),
  ).not.toBe('toEmbed');
});

test(
  'who asks for pre-votes, or answers them, isn’t blamed where they are counted as votes',
  { timeout: 120_000 },
  async () => {
    const [right, wrong] = [
      'if (request.preVote === true) countPreVote(',
      'if (request.preVote === true && request.term > state.currentTerm) countPreVote(',
    ];
    expect([undefined, 'onVoteReply']).toContain(
      await causeOf('task-05-election-restriction', 'pre-vote', right, wrong, /^elects/),
    );
  },
);

test('whole numbers that are compared as text are the fault of the comparison', { timeout: 120_000 }, async () => {
  const tests = /which of two ballots|agrees through crashes/;
  expect(
    await causeOf(
      'task-11-paxos-prepare',
      'whole-numbers',
      'Number(a) - Number(b)',
      'String(a).localeCompare(String(b))',
      tests,
    ),
  ).toBe('compareBallots');
});

test(
  'who keeps sessions in a shape of its own isn’t blamed for a wrong value that it is told',
  { timeout: 120_000 },
  async () => {
    const wrong = 'learn(state, { slot: message.slot, v: state.accepted[message.slot]?.v ?? message.v }, ctx)';
    expect(
      await causeOf(
        'task-14-multi-paxos',
        'decided-at-once',
        'learn(state, message, ctx)',
        wrong,
        /takes nothing for chosen|agrees through crashes/,
      ),
    ).toBe('onDecide');
  },
);
