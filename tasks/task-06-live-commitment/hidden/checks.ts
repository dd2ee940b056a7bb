import { canonicalText, plainProblem, wrong, type CallOutcome, type Check, type WrongFact } from '#harness/suite';

export type ClientReply = readonly [request: number, reply: unknown];

/** Returns the replies sent to clients, in order. */
function clientReplies(outcomes: readonly CallOutcome[]): ClientReply[] {
  return outcomes.flatMap(({ effects }) =>
    effects.flatMap((effect): ClientReply[] => (effect.kind === 'answer' ? [[effect.id, effect.reply]] : [])),
  );
}

/** Whether the reply is for the expected request and has all expected fields. Extra fields are allowed. */
function matchesReply([request, reply]: ClientReply, [expectedRequest, expectedReply]: ClientReply): boolean {
  const fields = Object.entries(expectedReply as object);
  return (
    request === expectedRequest &&
    typeof reply === 'object' &&
    reply !== null &&
    fields.every(([name, value]) => canonicalText((reply as Record<string, unknown>)[name]) === canonicalText(value))
  );
}

function describeExpectedReply(
  request: number,
  required: readonly ClientReply[],
  optional: readonly ClientReply[],
): string {
  const allowed = [...required, ...optional].filter(([id]) => id === request).map(([, reply]) => JSON.stringify(reply));
  return (required.some(([id]) => id === request) ? allowed : [...allowed, 'no reply']).join(' or ');
}

/** Requires every reply in `required`, in any order, and allows those in `optional`. No request may get two replies. */
export function expectReplies(required: readonly ClientReply[], optional: readonly ClientReply[] = []): Check {
  return (outcomes) => {
    const replies = clientReplies(outcomes);
    const unexpected = replies.find(
      (reply) => ![...required, ...optional].some((allowed) => matchesReply(reply, allowed)),
    );
    if (unexpected)
      return {
        kind: 'wrong-reply',
        message: `request ${unexpected[0]} got the reply ${JSON.stringify(unexpected[1])}; expected ${describeExpectedReply(unexpected[0], required, optional)}`,
        details: {
          ok: (unexpected[1] as { readonly ok?: unknown } | undefined)?.ok,
          error: (unexpected[1] as { readonly error?: unknown } | undefined)?.error,
        },
        wrong: wrongReply(outcomes, replies.indexOf(unexpected), wrongFieldOf(unexpected, required)),
      };
    const duplicate = replies.find(([request], i) => replies.findIndex((other) => other[0] === request) !== i);
    if (duplicate)
      return plainProblem(`request ${duplicate[0]} got two replies`, wrongReply(outcomes, replies.indexOf(duplicate)));
    const missing = required.find(([request]) => !replies.some((reply) => reply[0] === request));
    return (
      missing &&
      plainProblem(
        `request ${missing[0]} got no reply`,
        wrong.missing('reply', { ok: (missing[1] as { readonly ok: boolean }).ok }),
      )
    );
  };
}

/** Requires `state.waiting` to contain all of `requests` and none of `answered`. */
export function expectWaiting(requests: readonly number[], answered: readonly number[]): Check {
  return (outcomes) => {
    const waiting = (outcomes.at(-1)?.state.waiting ?? []).map(({ request }) => request);
    const lost = requests.find((request) => !waiting.includes(request));
    if (lost !== undefined)
      return plainProblem(
        `request ${lost} was removed from state.waiting before its entry was applied`,
        wrong.state('waiting'),
      );
    const stillWaiting = answered.find((request) => waiting.includes(request));
    return stillWaiting === undefined
      ? undefined
      : plainProblem(
          `request ${stillWaiting} is still in state.waiting; it must get a reply and be removed`,
          wrong.state('waiting'),
        );
  };
}

/** The fact that the reply at this position of `clientReplies` is wrong. */
function wrongReply(outcomes: readonly CallOutcome[], position: number, field?: string): WrongFact | undefined {
  return outcomes.flatMap(({ effects }, i) =>
    effects.filter(({ kind }) => kind === 'answer').map((effect) => ({ ...wrong.effect(effect, field), call: i + 1 })),
  )[position];
}

/** Returns the first field that differs from the request's required reply, if it has one. */
function wrongFieldOf([request, reply]: ClientReply, required: readonly ClientReply[]): string | undefined {
  const [, expected = {}] = required.find(([id]) => id === request) ?? [];
  return Object.entries(expected as Record<string, unknown>).find(
    ([name, value]) => !matchesReply([request, reply], [request, { [name]: value }]),
  )?.[0];
}

/** Requires two entries for the two commands that put x, once the later command that puts y is in the log. */
export const appendsEqualCommands: Check = (outcomes) => {
  const appended = outcomes.at(-1)?.state.log.slice(1) ?? [];
  const entriesFor = (key: string): number =>
    appended.filter(({ command }) => 'key' in command && command.key === key).length;
  // Until the last command is in the log, the earlier commands may still be queued.
  return entriesFor('y') > 0 && entriesFor('x') === 1
    ? plainProblem('it appended one entry for the two commands that put x; expected two entries', {
        ...wrong.state('log'),
        call: 3,
      })
    : undefined;
};
