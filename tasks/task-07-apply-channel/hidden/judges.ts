import { canonicalText, type CallOutcome, type Row } from '#harness/suite';
import type { ApplyResult, Command, LogEntry, Plain } from '#tasks/task-07-apply-channel';

export type Check = NonNullable<Row['check']>;

/** Matches a result with `ok: false` and any error message. */
export const refused = Symbol('refused');
export const anyResult = Symbol('any');
export type ExpectedResult = ApplyResult | typeof refused | typeof anyResult;

export const found = (value: Plain): ApplyResult => ({ ok: true, value });
export const done = found(null);
export const unknownOutcome: ApplyResult = { ok: false, error: 'unknown' };

export function matchesExpected(got: unknown, wanted: ExpectedResult): boolean {
  if (wanted === anyResult) return true;
  const { ok, value = null, error } = (got ?? {}) as { ok?: unknown; value?: unknown; error?: unknown };
  // Clients rely on this exact error to know that the request may still be executed.
  if (wanted === unknownOutcome) return ok === false && error === 'unknown';
  if (wanted === refused || !wanted.ok) return ok === false;
  return ok === true && canonicalText(value) === canonicalText(wanted.value);
}

export function formatExpected(wanted: ExpectedResult): string {
  if (wanted === anyResult) return 'a result';
  return wanted === refused ? '{"error":…,"ok":false}' : canonicalText(wanted);
}

export function formatCommand({ op, clientId, seq, ...rest }: Command): string {
  const text = [op, ...Object.values(rest as Record<string, Plain>).map(canonicalText)].join(' ');
  return clientId === undefined ? text : `${text} (${clientId}, seq ${seq ?? '?'})`;
}

// Checks on a row's outcomes.

type ClientReply = readonly [request: number, reply: unknown];

function clientReplies(outcomes: readonly CallOutcome[]): ClientReply[] {
  return outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect): ClientReply[] => (effect.kind === 'answer' ? [[effect.id, effect.reply]] : [])),
  );
}

export const appliedIn = (outcomes: readonly CallOutcome[]) =>
  outcomes.flatMap(({ effects }) => effects.filter((effect) => effect.kind === 'apply'));

/** Requires the entries after `skipped` to be applied in order with these results, and lastApplied to match. */
export function applies(log: readonly LogEntry[], results: readonly ExpectedResult[], skipped = 0): Check {
  return (outcomes) => {
    const applied = appliedIn(outcomes);
    for (const [i, wanted] of [...results.entries()].slice(skipped)) {
      const { index, entry, result } = applied[i - skipped] ?? {};
      const entryLabel = `entry ${i + 1}, ${formatCommand((log[i] as LogEntry).command)}`;
      if (index === undefined) return `${entryLabel}, is committed and was not applied`;
      if (index !== i + 1) return `entry ${index} was applied out of order; expected ${entryLabel}`;
      if (canonicalText(entry) !== canonicalText(log[i]))
        return `${entryLabel}, was reported as ${canonicalText(entry)}`;
      if (!matchesExpected(result, wanted))
        return {
          kind: 'wrong-result',
          message: `${entryLabel}, had the result ${canonicalText(result)}; expected ${formatExpected(wanted)}`,
          details: {
            op: log[i]?.command.op,
            result,
          },
        };
    }
    const more = applied[results.length - skipped];
    if (more)
      return `it also applied entry ${more.index}; expected ${results.length === 0 ? 'nothing to be applied' : `it to stop after entry ${results.length}`}`;
    const { lastApplied } = outcomes.at(-1)?.state ?? {};
    return lastApplied === results.length
      ? undefined
      : `lastApplied is ${lastApplied ?? '?'}; expected ${results.length}`;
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

/** Requires every reply in `required` and allows those in `optional`. No request may be answered twice. */
export function expectReplies(required: readonly ExpectedReply[], optional: readonly ExpectedReply[] = []): Check {
  return (outcomes) => {
    const replies = clientReplies(outcomes);
    const wrong = replies.find(
      ([request, reply]) =>
        ![...required, ...optional].some(([id, wanted]) => id === request && matchesExpected(reply, wanted)),
    );
    if (wrong)
      return {
        kind: 'wrong-reply',
        message: `request ${wrong[0]} got the reply ${canonicalText(wrong[1])}; expected ${describeExpectedReply(wrong[0], required, optional)}`,
        details: {
          ok: (wrong[1] as { readonly ok?: unknown } | undefined)?.ok,
        },
      };
    const twice = replies.find(([request], i) => replies.findIndex(([other]) => other === request) !== i);
    if (twice) return `request ${twice[0]} got two replies`;
    const missing = required.find(([request]) => !replies.some(([id]) => id === request));
    return missing && { kind: 'no-reply', message: `request ${missing[0]} got no reply` };
  };
}

/** Requires each request to be either answered or still waiting. */
export const dropsNoRequest =
  (requests: readonly number[]): Check =>
  (outcomes) => {
    const known = [
      ...clientReplies(outcomes).map(([request]) => request),
      ...(outcomes.at(-1)?.state.waiting ?? []).map(({ request }) => request),
    ];
    const lost = requests.find((request) => !known.includes(request));
    return lost === undefined ? undefined : `request ${lost} was removed from state.waiting without a reply`;
  };

/** Requires answered requests to be removed from `state.waiting`. */
export const removesAnswered: Check = (outcomes) => {
  const waiting = outcomes.at(-1)?.state.waiting ?? [];
  const left = clientReplies(outcomes).find(([request]) => waiting.some((waiter) => waiter.request === request));
  return left && `request ${left[0]} got a reply but is still in state.waiting`;
};
