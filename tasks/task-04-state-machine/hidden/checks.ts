import { canonicalText, plainProblem, wrong } from '#harness/suite';
import type { CallOutcome, Check, Problem, WrongFact } from '#harness/suite';
import type { ApplyResult, Command, Index, LogEntry, Plain } from '#tasks/task-04-state-machine';
import { anyFailure, found, get, type DigestStep, type ExpectedResult, type Step } from './calls.ts';

function matchesExpected(actual: unknown, expectedResult: ExpectedResult): boolean {
  const { ok, value, error } = (actual ?? {}) as { ok?: unknown; value?: unknown; error?: unknown };
  if (expectedResult === anyFailure) return ok === false && typeof error === 'string';
  return ok === true && expectedResult.ok && canonicalText(value) === canonicalText(expectedResult.value);
}

const formatExpected = (expectedResult: ExpectedResult): string =>
  expectedResult === anyFailure ? '{"error":…,"ok":false}' : canonicalText(expectedResult);

function describeMismatch(index: Index, command: Command, actual: unknown, expectedResult: ExpectedResult): string {
  return `entry ${index}, ${canonicalText(command)}, had the result ${canonicalText(actual)}; expected ${formatExpected(expectedResult)}`;
}

/** Returns the path of the part of a result that does not match. */
function wrongPartOf(actual: unknown, expectedResult: ExpectedResult): readonly string[] {
  if (typeof actual !== 'object' || actual === null) return [];
  const isOk = expectedResult !== anyFailure && expectedResult.ok;
  if ((actual as { ok?: unknown }).ok !== isOk) return ['ok'];
  return [isOk ? 'value' : 'error'];
}

export function checkResult(
  index: Index,
  [command, expectedResult]: Step,
  result: unknown,
  fact = wrong.result(...wrongPartOf(result, expectedResult)),
): Problem | undefined {
  return matchesExpected(result, expectedResult)
    ? undefined
    : plainProblem(describeMismatch(index, command, result, expectedResult), fact);
}

/** Requires each call to return the result of its step. */
export const returnsResults =
  (steps: readonly Step[]): Check =>
  (outcomes) => {
    const at = steps.findIndex(([, expectedResult], i) => !matchesExpected(outcomes[i]?.result, expectedResult));
    const [command, expectedResult] = steps[at] ?? [];
    return (
      command &&
      expectedResult && {
        kind: 'command-result',
        message: describeMismatch(at + 1, command, outcomes[at]?.result, expectedResult),
        callNumber: at + 1,
        wrong: wrong.result(...wrongPartOf(outcomes[at]?.result, expectedResult)),
      }
    );
  };

interface Applied {
  readonly index: Index;
  readonly entry: LogEntry;
  readonly result: ApplyResult;
}

export function appliedIn(outcomes: readonly CallOutcome[]): readonly Applied[] {
  return outcomes.flatMap(({ effects }) =>
    effects.filter(({ kind }) => kind === 'apply'),
  ) as unknown as readonly Applied[];
}

/** Returns the first report that is out of order or too many, or else the first that is missing. */
function findWrongReport(outcomes: readonly CallOutcome[], count: number): WrongFact {
  const reports = outcomes.flatMap((outcome, i) => appliedIn([outcome]).map(({ index }) => ({ index, call: i + 1 })));
  const at = reports.findIndex(({ index }, i) => index !== i + 1 || i >= count);
  const report = reports[at];
  if (!report) return wrong.missing('apply', { index: reports.length + 1 });
  return { ...wrong.action('apply', { index: report.index }, at < count ? 'index' : undefined), call: report.call };
}

/** Requires ctx.apply to report exactly these steps, in order, each with its entry and its result. */
export const reportsApplied =
  (steps: readonly Step[]): Check =>
  (outcomes) => {
    const applied = appliedIn(outcomes);
    const indices = applied.map(({ index }) => index);
    const expectedIndices = steps.map((_, i) => i + 1);
    if (indices.join(' ') !== expectedIndices.join(' '))
      return {
        kind: 'applied-indices',
        message: `it reported the entries [${indices.join(', ')}] as applied, but should report [${expectedIndices.join(', ')}]`,
        details: { actual: indices, expected: expectedIndices },
        wrong: findWrongReport(outcomes, steps.length),
      };
    for (const [i, [command, expectedResult]] of steps.entries()) {
      const { entry, result } = applied[i] as Applied;
      const callNumber = outcomes.findIndex((outcome) => appliedIn([outcome]).some(({ index }) => index === i + 1)) + 1;
      if (canonicalText(entry) !== canonicalText({ term: 1, command }))
        return {
          kind: 'wrong-entry-reported',
          message: `entry ${i + 1} is reported as ${canonicalText(entry)}; expected ${canonicalText({ term: 1, command })}`,
          callNumber,
          wrong: wrong.action('apply', { index: i + 1 }, 'entry'),
        };
      if (!matchesExpected(result, expectedResult))
        return {
          kind: 'wrong-result-reported',
          message: describeMismatch(i + 1, command, result, expectedResult),
          callNumber,
          wrong: wrong.action('apply', { index: i + 1 }, 'result'),
        };
    }
    return undefined;
  };

/**
 * Fails if the call sent more than one reply, or replied before it applied the last entry. Either shows that the code
 * replies for individual entries.
 */
export const sendsNoReplies: Check = (outcomes) => {
  const effects = outcomes.at(-1)?.effects ?? [];
  const replies = effects.filter(({ kind }) => kind === 'answer');
  const isEarly =
    effects.findIndex(({ kind }) => kind === 'answer') < effects.findLastIndex(({ kind }) => kind === 'apply');
  const [reply] = replies;
  if (!reply || (replies.length === 1 && !isEarly)) return undefined;
  return {
    kind: 'replied-while-applying',
    message: `it sent replies while applying entries: ${replies.map((effect) => canonicalText('reply' in effect ? effect.reply : undefined)).join(', ')}; expected none`,
    wrong: wrong.effect(reply),
  };
};

/** Requires each digest to compare with the first as its step says. */
export const comparesDigests =
  (digestSteps: readonly DigestStep[]): Check =>
  (outcomes) => {
    const digests = outcomes.map(({ result }) => result);
    const firstCall = digestSteps.indexOf('=') + 1;
    const first = digests[firstCall - 1];
    const at = digestSteps.findIndex(
      (step, i) => typeof step === 'string' && (step === '=') !== (digests[i] === first),
    );
    if (typeof first !== 'string')
      return {
        kind: 'digest-not-a-string',
        message: `digest returned ${canonicalText(first)}; expected a string`,
        callNumber: firstCall,
        wrong: wrong.result(),
      };
    if (at < 0) return undefined;
    const returned = `digest() returned ${canonicalText(first)} in call ${firstCall}`;
    return {
      kind: digestSteps[at] === '=' ? 'digests-differ' : 'digests-collide',
      message:
        digestSteps[at] === '='
          ? `${returned} and ${canonicalText(digests[at])} in call ${at + 1}, although the contents should be the same`
          : `${returned} and again in call ${at + 1}, although the contents should differ`,
      callNumber: at + 1,
      wrong: wrong.result(),
    };
  };

const isSameDigest = (before: CallOutcome | undefined, after: CallOutcome | undefined): boolean =>
  canonicalText(before?.result) === canonicalText(after?.result);

/** Checks the calls of `outOfOrderRow`: entry `index` must not change the digest, and entry 3 must still be next. */
export const ignoresEntry =
  (index: Index): Check =>
  ([, , before, , after, third]) => {
    if (!isSameDigest(before, after))
      return {
        kind: 'refused-entry-applied',
        message: `entry ${index} is out of order, but it changed the digest from ${canonicalText(before?.result)} to ${canonicalText(after?.result)}`,
        callNumber: 4,
        wrong: wrong.state('machine'),
      };
    return matchesExpected(third?.result, found(1))
      ? undefined
      : plainProblem(
          describeMismatch(3, get('k'), third?.result, found(1)),
          wrong.result(...wrongPartOf(third?.result, found(1))),
        );
  };

/** Checks the calls of `mutatedResultRow`: the gets before and after the mutation must both return `value`. */
export const keepsValue =
  (commands: readonly Command[], value: Plain): Check =>
  ([, before, , after]) => {
    if (!matchesExpected(before?.result, found(value)))
      return {
        kind: 'command-result',
        message: describeMismatch(commands.length + 1, get('k'), before?.result, found(value)),
        callNumber: 2,
        wrong: wrong.result(...wrongPartOf(before?.result, found(value))),
      };
    return matchesExpected(after?.result, found(value))
      ? undefined
      : {
          kind: 'machine-value-changed',
          message: `after the caller modified an earlier result, get returned ${canonicalText(after?.result)}; expected ${canonicalText(found(value))}`,
          wrong: { ...wrong.result('value'), call: 3 },
        };
  };
