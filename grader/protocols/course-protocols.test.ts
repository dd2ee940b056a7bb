import { afterEach, describe, expect, test } from 'vitest';
import { validateProtocol, type Protocol } from '../harness/protocol/protocol.ts';
import { checkersNamed, nodeFactoryOf, useProtocols } from '../harness/protocol/registry.ts';
import { Broken } from '../harness/trace/checker.ts';
import { defineChecker } from '../harness/trace/define-checker.ts';
import { bindTo } from '../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../testing/harness/reference-parts.ts';
import { protocols, shippedProtocols } from './index.ts';
import { membership } from './membership/index.ts';
import { raft } from './raft/index.ts';

/** A protocol whose checker has the name of one of Raft's, and fails every run. */
function courseProtocol(id: string, tasks: Readonly<Record<string, string>>): Protocol {
  const checker = defineChecker({
    id,
    name: 'Nothing happens',
    source: 'Our course',
    initial: null,
    onStep: (_memory, { node }) => new Broken({ summary: `${node} took a step.`, nodes: [node] }),
  });
  return { name: id, factories: raft.factories.map((one) => ({ ...one, tasks })), checkers: { MAJORITY: checker } };
}

const bind = (task: string, part = 'commitment'): ReturnType<typeof bindTo> =>
  bindTo(() => ({ ...allReferenceParts.commitment }), import.meta.filename, { task, part });

/** Returns the rule that a simulation and an exploration of correct code violate, or their verdict. */
async function outcomesIn(task: string): Promise<readonly string[]> {
  const { simulate, explore, runTest } = bind(task);
  const cluster = { name: 'calm', servers: 3 };
  const checkers = ['MAJORITY'];
  const results = [
    await runTest(() => simulate({ scenario: { ...cluster, script: [{ do: 'wait', ms: 1 }] }, checkers, seeds: 1 })),
    await runTest(() =>
      explore({
        ...cluster,
        network: 'immediate',
        may: [{ do: 'fire', timer: 'election', times: 1 }],
        statesMax: 9,
        checkers,
      }),
    ),
  ];
  return results.map(({ verdict, failure }) => failure?.rule?.id ?? verdict);
}

afterEach(() => useProtocols(protocols, shippedProtocols));

describe.each(['before', 'after'])("a course's protocol, listed %s the shipped ones,", (place) => {
  const add = (...added: readonly Protocol[]): void =>
    useProtocols(
      place === 'before' ? [...added, ...shippedProtocols] : [...shippedProtocols, ...added],
      shippedProtocols,
    );

  test("replaces a checker in the course's tasks, but in no shipped task", async () => {
    add(courseProtocol('OURS', { ours: 'task-77-ours' }));
    expect(await outcomesIn('task-03-commitment')).toEqual(['pass', 'pass']);
    expect(await outcomesIn('task-78-of-no-protocol')).toEqual(['OURS', 'OURS']);
    // This elective's protocol uses Raft's checker.
    expect(checkersNamed(['MAJORITY'], 'membership')).toEqual([raft.checkers['MAJORITY']]);
  });

  test('keeps its checker beside another of the same name', () => {
    add(courseProtocol('A', { a: 'task-77-a' }), courseProtocol('B', { b: 'task-78-b' }));
    expect(['task-77-a', 'task-78-b'].map((task) => checkersNamed(['MAJORITY'], task)[0]?.id)).toEqual(['A', 'B']);
  });

  test('gets no shipped task by listing it', async () => {
    add(courseProtocol('OURS', { commitment: 'task-03-commitment' }));
    expect(await outcomesIn('task-03-commitment')).toEqual(['pass', 'pass']);
  });

  test("is told to rename a part that has a shipped part's name", () => {
    add(courseProtocol('OURS', { membership: 'task-77-ours' }));
    expect(nodeFactoryOf('membership')).toBe(membership.factories[0]);
    expect(() => bind('task-77-ours', 'membership')).toThrow('The part “membership” of task-77-ours has the same name');
  });
});

test("lists a protocol's unknown and missing fields", () => {
  const { factories, presentation, ...rest } = raft;
  const misspelled = { ...rest, factorys: factories, presentation: { ...presentation, formatter: {} } };
  expect(validateProtocol(misspelled as unknown as Protocol, 'ours')).toEqual([
    'ours has an unknown field `factorys`. Did you mean `factories`?',
    'ours lacks the field `factories`. Add it.',
    expect.stringContaining('ours.presentation has an unknown field `formatter`'),
  ]);
});
