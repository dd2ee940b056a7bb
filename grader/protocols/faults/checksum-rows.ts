import { canonicalText, frozenCopy, isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { CallOutcome, Row } from '../../harness/suite/row.ts';
import { mismatch } from '../../harness/suite/mismatch.ts';

/**
 * Table-test rows for task 16's `withChecksum`. The submission chooses the wire format, so the rows feed its own frames
 * back to it: first intact, then with one bit flipped at a time.
 */

/** Builds the call that sends `messages` to S2 through the submission's transport. */
export function sendsOver(messages: readonly Message[]): { readonly call: string; readonly with: unknown } {
  return { call: 'withChecksum', with: { sends: messages.map((message) => ({ to: 'S2', message })) } };
}

/**
 * Builds rows from the frames that a `sendsOver` call sent. Each row's `judge` returns an error message, or undefined
 * to pass.
 */
export function wireRows(messages: readonly Message[], sent: readonly CallOutcome[]): readonly Row[] {
  const frames = (sent.at(-1)?.effects ?? []).flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));
  return [
    {
      ...receiveCall(frames),
      shown: describeFrames(messages, frames),
      name: 'nothing is flipped',
      because: 'Each intact message must be delivered exactly once.',
      judge: (outcomes) => checkIntactDelivery(messages, outcomes),
    },
    // If no frames were sent, only the row above fails.
    ...frames.map((frame, i): Row => {
      const flipped = enumerateBitFlips(frame);
      const row = {
        ...receiveCall(flipped.map(({ value }) => value as Message)),
        name: `each bit of ${messages[i]?.type ?? 'a message'} in turn is flipped`,
        because: 'A corrupted message may be dropped, but its corrupted contents must not be delivered.',
      };
      return {
        ...row,
        shown: describeFrames(messages.slice(i, i + 1), [frame]),
        judge: (outcomes) => checkCorruptDelivery(messages, flipped, outcomes),
      };
    }),
  ];
}

function describeFrames(messages: readonly Message[], frames: readonly Message[]): readonly string[] {
  return [
    ...messages.map((message) => `sent: ${canonicalText(message)}`),
    ...frames.map((frame) => `on the wire: ${canonicalText(frame)}`),
  ];
}

function receiveCall(frames: readonly Message[]): Pick<Row, 'state' | 'calls'> {
  return {
    state: {},
    calls: [{ call: 'withChecksum', with: { arrives: frames.map((message) => ({ from: 'S2', message })) } }],
  };
}

function deliveredIn(outcomes: readonly CallOutcome[]): readonly unknown[] {
  const result = outcomes.at(-1)?.result;
  const delivered = isRecord(result) ? result['delivered'] : undefined;
  return Array.isArray(delivered)
    ? (delivered as readonly unknown[]).map((one) => (isRecord(one) ? one['message'] : one))
    : [];
}

function checkIntactDelivery(messages: readonly Message[], outcomes: readonly CallOutcome[]): string | undefined {
  const delivered = deliveredIn(outcomes);
  return canonicalText(delivered) === canonicalText(messages)
    ? undefined
    : `it delivered ${canonicalText(delivered)}; expected ${canonicalText(messages)}`;
}

function checkCorruptDelivery(
  messages: readonly Message[],
  flipped: readonly Flipped[],
  outcomes: readonly CallOutcome[],
): string | undefined {
  const originals = new Set(messages.map((message) => canonicalText(message)));
  const wrong = deliveredIn(outcomes)
    .map((message) => canonicalText(message))
    .filter((text) => !originals.has(text));
  return wrong.length === 0
    ? undefined
    : mismatch(
        'corruption-delivered',
        `of ${flipped.length} flips, ${wrong.length} are delivered, such as ${wrong[0] ?? ''}`,
        { flips: flipped.length, delivered: wrong.length },
      );
}

interface Flipped {
  readonly value: unknown;
}

/** Number of low bits to flip in each character and integer; enough for ASCII text and small counts. */
const BITS = 8;

/** Returns copies of `value`, each with one bit flipped in a string, field name, integer or boolean. */
export function enumerateBitFlips(value: unknown): readonly Flipped[] {
  if (isRecord(value)) {
    return Object.entries(value).flatMap(([field, item]) => [
      ...enumerateBitFlips(item).map((flipped) => ({ value: frozenCopy({ ...value, [field]: flipped.value }) })),
      ...(flipsOf(field) as readonly string[])
        .filter((other) => !(other in value))
        .map((other) => ({ value: frozenCopy(renameField(value, field, other)) })),
    ]);
  }
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    return items.flatMap((item, i) =>
      enumerateBitFlips(item).map((flipped) => ({ value: frozenCopy(items.with(i, flipped.value)) })),
    );
  }
  return flipsOf(value).map((flipped) => ({ value: flipped }));
}

function renameField(value: object, field: string, other: string): object {
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name === field ? other : name, item as unknown]),
  );
}

function flipsOf(value: unknown): readonly unknown[] {
  const bits = Array.from({ length: BITS }, (_, i) => 1 << i);
  switch (typeof value) {
    case 'boolean':
      return [!value];
    case 'number':
      // Bitwise operators work on signed 32-bit integers.
      return Number.isInteger(value) && Math.abs(value) < 2 ** 31 ? [...bits, 1 << 30].map((bit) => value ^ bit) : [];
    case 'string':
      return Array.from({ length: value.length }, (_, i) =>
        bits.map((bit) => value.slice(0, i) + String.fromCharCode(value.charCodeAt(i) ^ bit) + value.slice(i + 1)),
      ).flat();
    default:
      return [];
  }
}
