import { isDeepStrictEqual } from 'node:util';
import type { Json } from '../../harness/kernel/json.ts';
import { withExplanation, type Failure } from '../../explain/failure.ts';
import { keyEventsIn, logRows } from '../../explain/transcript/event-log.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import type { TaskResult, TestResult } from '../../grading/results/model.ts';
import { retell, TOLD_FIELDS, type StoredRun } from './retell.ts';

/** A `.result.json` file. With `run`, the counterexample has no story, because it is told when the file is read. */
export interface StoredResult {
  readonly result: Omit<TaskResult, 'tests'>;
  readonly tests: readonly TestResult[];
  readonly run?: StoredRun;
}

/** All that a screen and its hints read of the failures other than the counterexample. */
const BRIEF_FIELDS = [
  'rule',
  'finding',
  'got',
  'expected',
  'location',
  'cause',
  'place',
  'unwritten',
  'rowCount',
  'seed',
  'servers',
  'events',
  'states',
  'laterCode',
] as const;

/** Returns the text of a result's file. It has only what the screen and hints need, and paths relative to `root`. */
export function formatStoredResult(graded: TaskResult, root: string): string {
  const { tests: _, ...result } = graded;
  const counterexample = counterexampleOf(graded);
  const run = counterexample && retellableRunOf(counterexample.failure);
  const tests = graded.tests.map((test) => {
    const rest = omit(test, ['diagram', 'hash', 'output', 'failure']);
    if (!test.failure) return rest;
    const failure = test === counterexample ? shownFailure(test.failure, run) : briefFailure(test.failure);
    return { ...rest, failure };
  });
  // A line for each test and each event keeps the diffs readable.
  const list = (items: readonly unknown[]): string => `[\n${items.map((item) => JSON.stringify(item)).join(',\n')}\n]`;
  const checkers = run?.checkers ? `"checkers":${JSON.stringify(run.checkers)},` : '';
  const runText = run ? `,\n"run":{${checkers}"events":${list(run.events)}}` : '';
  const text = `{"result":${JSON.stringify(result)},\n"tests":${list(tests)}${runText}}\n`;
  return text.replaceAll(`${root}/`, '');
}

/** Reads a result's file, and tells its run with the current narrator. */
export function parseStoredResult(text: string): TaskResult {
  const { result, tests, run } = JSON.parse(text) as StoredResult;
  const counterexample = counterexampleOf({ ...result, tests });
  if (!run || !counterexample) return { ...result, tests };
  const told = { ...counterexample, failure: retell(counterexample.failure, run) };
  return { ...result, tests: tests.map((test) => (test === counterexample ? told : test)) };
}

/** Returns the failure's run if it gives the same story again. The tail of a long run, for one, may not. */
function retellableRunOf(failure: Failure): StoredRun | undefined {
  if (!failure.hasStory || !Array.isArray(failure.trace)) return undefined;
  const checkers = failure.playable?.runSetup.checkers;
  const run = { ...(checkers && { checkers }), events: failure.trace as readonly Json[] };
  const told = JSON.parse(JSON.stringify(retell(withShortLog(omit(failure, TOLD_FIELDS)), run))) as Failure;
  const storyIn = (one: Failure): unknown => [keyEventsIn(one.eventLog), TOLD_FIELDS.map((field) => one[field])];
  return isDeepStrictEqual(storyIn(told), storyIn(failure)) ? run : undefined;
}

function shownFailure(failure: Failure, run: StoredRun | undefined): Failure {
  const shown = omit(failure, ['trace', 'playable', 'linesRun', 'stepDigest']);
  if (run) return withShortLog(omit(shown, TOLD_FIELDS));
  // The screen shows the whole log only if it has neither a story nor an example.
  return (failure.hasStory ?? failure.example) ? withShortLog(shown) : shown;
}

function briefFailure(failure: Failure): Failure {
  const fields = BRIEF_FIELDS.map((field) => [field, failure[field]] as const);
  const rows = failure.rows?.map(({ name, mismatch }) => ({
    name,
    ...(mismatch && { mismatch: omit(mismatch, ['actual', 'expected', 'details']) }),
  }));
  const { eventLog } = withShortLog(omit(failure, ['hasStory']));
  return {
    kind: failure.kind,
    summary: failure.summary,
    ...Object.fromEntries(fields),
    ...(rows && { rows }),
    ...(eventLog && { eventLog }),
  } as Failure;
}

/** Keeps any story, and one event with a time, which marks the failure as a run that can be replayed. */
function withShortLog(failure: Failure): Failure {
  const { eventLog, hasStory } = failure;
  const timed = logRows(eventLog).flatMap(({ at, text }) => (at === undefined ? [] : { at, text }));
  const told = keyEventsIn(hasStory && eventLog).map(({ at = 0, ...story }) => ({ at, story }));
  return withExplanation(failure, eventLog && { eventLog: [...timed.slice(0, 1), ...told] });
}

/** The fields must be optional. */
function omit<Whole extends object>(whole: Whole, keys: readonly (keyof Whole)[]): Whole {
  return Object.fromEntries(Object.entries(whole).filter(([key]) => !keys.includes(key as keyof Whole))) as Whole;
}
