import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { decode } from '../kernel/json.ts';
import type { TraceEvent } from '../trace/events.ts';
import { gradeCode, root } from '../../testing/grade-code.ts';
import type { SuiteOptions } from './binding.ts';
import type { Failure } from '../../explain/failure.ts';

const reference = readFileSync(join(root, 'solutions/electives/whole-raft/whole-raft.ts'), 'utf8');
const HANDLES_REQUEST = 'return onClientRequest(state, event.message, ctx);';

/** Tests of one step, in the order in which they run. */
const TESTS = [
  'executes requests and applies them on every server',
  'repairs the logs of servers that were cut off',
  'elects only a server that has every committed entry',
  'applies the same entries everywhere under partitions and lost messages',
];

async function failuresOf(
  code: string,
  options: Partial<SuiteOptions> = {},
  tests = TESTS,
): Promise<readonly Failure[]> {
  const { result } = await gradeCode('whole-raft', code, {
    wanted: (name) => tests.includes(name),
    options: { seeds: 1, firstSeed: 1, ...options },
  });
  return result.tests.flatMap(({ name, failure }) => (tests.includes(name) && failure) || []);
}

const hasKeyEvents = ({ hasStory }: Failure): boolean => hasStory === true;
const traceLength = ({ trace = [] }: Failure): number => (decode(trace) as readonly TraceEvent[]).length;

test('of several stalls, only the counterexample is described in full', async () => {
  const ignoresRequests = reference.replace(HANDLES_REQUEST, 'return undefined;');
  const failures = await failuresOf(ignoresRequests);
  const inFull = await failuresOf(ignoresRequests, { shrinksAll: true });
  expect(failures.map(hasKeyEvents)).toEqual([true, false, false, false]);
  expect(failures[0]).toEqual(inFull[0]);
  expect(failures.map(({ summary }) => summary)).toEqual(inFull.map(({ summary }) => summary));
  expect(failures.map(traceLength)[1]).toBeLessThan(inFull.map(traceLength)[1] ?? 0);
});

test('a later run that outranks the stalls has its key events, although it is too late to be shrunk', async () => {
  // Of these tests, only the last has a third client.
  const throwsLast = reference.replace(
    HANDLES_REQUEST,
    "if (event.message.clientId === 'C3') throw new Error('too many clients'); return undefined;",
  );
  const failures = await failuresOf(throwsLast);
  expect(failures.map(({ error }) => error !== undefined)).toEqual([false, false, false, true]);
  expect(failures.map(hasKeyEvents)).toEqual([true, false, false, true]);
});
