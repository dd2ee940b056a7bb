import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import { counterexampleOf } from '../results/counterexample.ts';
import { runVariants } from '../../testing/harness/variants.ts';

// The function at fault is found by substituting reference functions one at a time. These tests check that a correct
// function isn't blamed just because its design differs from the reference.

const root = join(import.meta.dirname, '../../..');

async function blamedFunction(task: string, design: string, right: string, wrong: string, tests: RegExp) {
  const mutated = await applyMutant(readFileSync(join(root, 'solutions', task, 'accepted', `${design}.ts`), 'utf8'), {
    about: wrong,
    edits: [{ find: right, replace: wrong }],
  });
  if ('problem' in mutated) throw new Error(mutated.problem);
  const { result, cleanUp } = await runVariants(root, [{ name: design, task, code: mutated.code }], {
    wanted: (name) => tests.test(name),
  });
  cleanUp();
  const [graded] = result.tasks;
  expect(graded?.tests.some(({ failure }) => failure)).toBe(true);
  return graded && counterexampleOf(graded)?.failure.cause?.function;
}

test('does not blame toEmbed for a gossip bug in a design that embeds nothing', { timeout: 120_000 }, async () => {
  expect(
    await blamedFunction(
      'task-18-equivocation',
      'gossip',
      'news.length > 0',
      'news.length > 1',
      /sends conflicting pre-prepares to the backups/,
    ),
  ).not.toBe('toEmbed');
});

test(
  'does not blame the functions that request or grant pre-votes when pre-votes are miscounted',
  { timeout: 120_000 },
  async () => {
    const [right, wrong] = [
      'if (request.preVote === true) countPreVote(',
      'if (request.preVote === true && request.term > state.currentTerm) countPreVote(',
    ];
    expect([undefined, 'onVoteReply']).toContain(
      await blamedFunction('task-05-election-restriction', 'pre-vote', right, wrong, /^elects/),
    );
  },
);

test('blames compareBallots when integer ballots are compared as strings', { timeout: 120_000 }, async () => {
  const tests = /compares ballots|despite crashes/;
  expect(
    await blamedFunction(
      'task-11-paxos-prepare',
      'whole-numbers',
      'Number(a) - Number(b)',
      'String(a).localeCompare(String(b))',
      tests,
    ),
  ).toBe('compareBallots');
});

test('blames onDecide for a wrong value in a design with its own session format', { timeout: 120_000 }, async () => {
  const wrong = 'learn(state, { slot: message.slot, v: state.accepted[message.slot]?.v ?? message.v }, ctx)';
  expect(
    await blamedFunction(
      'task-14-multi-paxos',
      'decided-at-once',
      'learn(state, message, ctx)',
      wrong,
      /learns a value only|despite crashes/,
    ),
  ).toBe('onDecide');
});
