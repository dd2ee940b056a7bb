import { canonicalText, describeDifferences, plainProblem, wrong } from '#harness/suite';
import type { CallOutcome, Check, CheckResult, WrongFact } from '#harness/suite';
import type { ApplyResult, LogEntry, Plain } from '#tasks/task-07-apply-channel';

/** Matches a result with `ok: false` and any error message. */
export const anyFailure = Symbol('refused');
export const anyResult = Symbol('any');
export type ExpectedResult = ApplyResult | typeof anyFailure | typeof anyResult;

export const found = (value: Plain): ApplyResult => ({ ok: true, value });
export const okNull = found(null);
export const unknownOutcome: ApplyResult = { ok: false, error: 'unknown' };

export function matchesExpected(actual: unknown, expected: ExpectedResult): boolean {
  if (expected === anyResult) return true;
  const { ok, value = null, error } = (actual ?? {}) as { ok?: unknown; value?: unknown; error?: unknown };
  // Clients rely on this exact error to know that the request may still be executed.
  if (expected === unknownOutcome) return ok === false && error === 'unknown';
  if (expected === anyFailure || !expected.ok) return ok === false;
  return ok === true && canonicalText(value) === canonicalText(expected.value);
}

export function formatExpected(expected: ExpectedResult): string {
  if (expected === anyResult) return 'a result';
  return expected === anyFailure ? '{"error":…,"ok":false}' : canonicalText(expected);
}

type ClientReply = readonly [request: number, reply: unknown];

function clientReplies(outcomes: readonly CallOutcome[]): ClientReply[] {
  return outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect): ClientReply[] => (effect.kind === 'answer' ? [[effect.id, effect.reply]] : [])),
  );
}

export const appliedIn = (outcomes: readonly CallOutcome[]) =>
  outcomes.flatMap(({ effects }) => effects.filter((effect) => effect.kind === 'apply'));

/**
 * Requires all entries after the first `skipped` to be applied in order, with these results. lastApplied must end at
 * the last of them.
 */
export function applies(log: readonly LogEntry[], results: readonly ExpectedResult[], skipped = 0): Check {
  return (outcomes) => {
    const applied = appliedIn(outcomes);
    for (const [i, expected] of [...results.entries()].slice(skipped)) {
      const { index, entry, result } = applied[i - skipped] ?? {};
      const entryLabel = `entry ${i + 1}, ${canonicalText((log[i] as LogEntry).command)}`;
      if (index === undefined)
        return plainProblem(
          `${entryLabel}, is committed, but was not reported with ctx.apply`,
          wrong.missing('apply', { index: i + 1 }),
        );
      if (index !== i + 1)
        return plainProblem(
          `ctx.apply reported entry ${index} next; expected ${entryLabel}`,
          wrongEffect(outcomes, 'apply', i - skipped, 'index'),
        );
      if (canonicalText(entry) !== canonicalText(log[i]))
        return plainProblem(
          `${entryLabel}, was reported wrongly:\n${describeDifferences('entry', entry, log[i])}`,
          wrongEffect(outcomes, 'apply', i - skipped, 'entry'),
        );
      if (!matchesExpected(result, expected))
        return {
          kind: 'wrong-result',
          message: `${entryLabel}, had the result ${canonicalText(result)}; expected ${formatExpected(expected)}`,
          details: {
            op: log[i]?.command.op,
            result,
          },
          wrong: wrongEffect(outcomes, 'apply', i - skipped, 'result'),
        };
    }
    const extra = applied[results.length - skipped];
    if (extra)
      return plainProblem(
        `ctx.apply also reported entry ${extra.index}; expected ${results.length === 0 ? 'nothing to be applied' : `it to stop after entry ${results.length}`}`,
        wrongEffect(outcomes, 'apply', results.length - skipped),
      );
    const { lastApplied } = outcomes.at(-1)?.state ?? {};
    return lastApplied === results.length
      ? undefined
      : plainProblem(`lastApplied is ${lastApplied ?? '?'}; expected ${results.length}`, wrong.state('lastApplied'));
  };
}

export type ExpectedReply = readonly [request: number, reply: ExpectedResult];

function describeExpectedReply(
  request: number,
  required: readonly ExpectedReply[],
  optional: readonly ExpectedReply[],
): string {
  const allowed = [...required, ...optional].filter(([id]) => id === request).map(([, reply]) => formatExpected(reply));
  return (required.some(([id]) => id === request) ? allowed : [...allowed, 'no reply']).join(' or ');
}

/** Requires every reply in `required` and allows those in `optional`. No request may get two replies. */
export function expectReplies(required: readonly ExpectedReply[], optional: readonly ExpectedReply[] = []): Check {
  return (outcomes) => {
    const replies = clientReplies(outcomes);
    const unexpected = replies.find(
      ([request, reply]) =>
        ![...required, ...optional].some(([id, expected]) => id === request && matchesExpected(reply, expected)),
    );
    if (unexpected)
      return {
        kind: 'wrong-reply',
        message: `request ${unexpected[0]} got the reply ${canonicalText(unexpected[1])}; expected ${describeExpectedReply(unexpected[0], required, optional)}`,
        details: {
          ok: (unexpected[1] as { readonly ok?: unknown } | undefined)?.ok,
        },
        wrong: wrongEffect(outcomes, 'answer', replies.indexOf(unexpected), wrongFieldOf(unexpected, required)),
      };
    const duplicate = replies.find(([request], i) => replies.findIndex(([other]) => other === request) !== i);
    if (duplicate)
      return plainProblem(
        `request ${duplicate[0]} got two replies`,
        wrongEffect(outcomes, 'answer', replies.indexOf(duplicate)),
      );
    const missing = required.find(([request]) => !replies.some(([id]) => id === request));
    return (
      missing && {
        kind: 'no-reply',
        message: `request ${missing[0]} got no reply`,
        wrong: wrong.missing('reply', missing[1] === unknownOutcome ? { ok: false, error: 'unknown' } : {}),
      }
    );
  };
}

/** Forbids the reply "unknown", for a row in which the outcome of every request is known. */
export const repliesNoUnknown: Check = (outcomes) => {
  const replies = clientReplies(outcomes);
  const unknown = replies.find(([, reply]) => matchesExpected(reply, unknownOutcome));
  return (
    unknown &&
    plainProblem(
      `request ${unknown[0]} got the reply ${canonicalText(unknown[1])}; expected the result of its entry`,
      wrongEffect(outcomes, 'answer', replies.indexOf(unknown), 'error'),
    )
  );
};

/** Requires each request either to have a reply or to be in `state.waiting`. */
export const dropsNoRequest =
  (requests: readonly number[]): Check =>
  (outcomes) => {
    const accountedFor = [
      ...clientReplies(outcomes).map(([request]) => request),
      ...(outcomes.at(-1)?.state.waiting ?? []).map(({ request }) => request),
    ];
    const lost = requests.find((request) => !accountedFor.includes(request));
    return lost === undefined
      ? undefined
      : plainProblem(`request ${lost} was removed from state.waiting without a reply`, wrong.state('waiting'));
  };

/** Requires every request that got a reply to be removed from `state.waiting`. */
export const removesAnswered: Check = (outcomes) => {
  const waiting = outcomes.at(-1)?.state.waiting ?? [];
  const stillWaiting = clientReplies(outcomes).find(([request]) =>
    waiting.some((waiter) => waiter.request === request),
  );
  return (
    stillWaiting &&
    plainProblem(`request ${stillWaiting[0]} got a reply but is still in state.waiting`, wrong.state('waiting'))
  );
};

/** The fact that an effect is wrong. `position` counts the effects of its kind in all calls. */
function wrongEffect(
  outcomes: readonly CallOutcome[],
  kind: 'apply' | 'answer',
  position: number,
  field?: string,
): WrongFact | undefined {
  return outcomes.flatMap(({ effects }, i) =>
    effects.filter((effect) => effect.kind === kind).map((effect) => ({ ...wrong.effect(effect, field), call: i + 1 })),
  )[position];
}

/** Returns the field that differs from the request's required reply, if it has one. */
function wrongFieldOf([request, reply]: ClientReply, required: readonly ExpectedReply[]): string | undefined {
  const [, expected] = required.find(([id]) => id === request) ?? [];
  if (expected === undefined) return undefined;
  const isOk = typeof expected === 'object' && expected.ok;
  if ((reply as { readonly ok?: unknown } | undefined)?.ok !== isOk) return 'ok';
  return isOk ? 'value' : 'error';
}

/** Requires a retry to get the stored error text too, which `applies` ignores. Task 10 depends on it. */
export function repeatsResults(outcomes: readonly CallOutcome[]): CheckResult {
  const latest = new Map<string, { readonly seq: number; readonly error: unknown }>();
  for (const [position, { index, entry, result }] of appliedIn(outcomes).entries()) {
    const { clientId, seq } = (entry as LogEntry).command;
    if (clientId === undefined || seq === undefined) continue;
    const { error } = (result ?? {}) as { readonly error?: unknown };
    const stored = latest.get(clientId);
    if (!stored || seq > stored.seq) latest.set(clientId, { seq, error });
    else if (seq === stored.seq && error !== stored.error)
      return plainProblem(
        `entry ${index} is a retry and had the error ${canonicalText(error)}; expected the stored error ${canonicalText(stored.error)}`,
        wrongEffect(outcomes, 'apply', position, 'result'),
      );
  }
  return undefined;
}

export const hasSessions: Check = (outcomes) => {
  const sessions = outcomes.at(-1)?.state.sessions ?? {};
  return canonicalText(sessions) === canonicalText({})
    ? plainProblem('state.sessions is still empty; expected a session for client c1', wrong.state('sessions'))
    : undefined;
};
