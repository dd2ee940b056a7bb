import { canonicalText, frozenCopy, isRecord } from '../../harness/kernel/plain.ts';
import type { Message, NodeId } from '../../harness/node/node.ts';
import type { CallOutcome, Row } from '../../harness/suite/row.ts';
import { plainProblem, type CheckResult } from '../../harness/suite/problem.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';

/**
 * Table-test rows for task 16's `withChecksum`. The submission chooses the wire format, so the rows feed its own frames
 * back to it: first intact, then with one bit flipped at a time.
 */

/** The positions of the bits to flip by default; enough for ASCII text and small counts. */
const defaultBits: readonly number[] = [0, 1, 2, 3, 4, 5, 6, 7, 30];
const CHARACTER_BITS = 16;

/** The node at the other end, and the positions of the bits to flip in each character and integer. */
interface Link {
  readonly peer: NodeId;
  readonly bits: readonly number[];
}

/** Builds the call that sends `messages` through the submission's transport. */
export function sendsOver(
  messages: readonly Message[],
  to: NodeId = 'S2',
): { readonly call: string; readonly with: unknown } {
  return { call: 'withChecksum', with: { sends: messages.map((message) => ({ to, message })) } };
}

/** Builds rows from the frames that a `sendsOver` call sent. */
export function wireRows(
  messages: readonly Message[],
  sent: readonly CallOutcome[],
  { peer, bits }: Link = { peer: 'S2', bits: defaultBits },
): readonly Row[] {
  const frames = (sent.at(-1)?.effects ?? []).flatMap((effect) =>
    effect.kind === 'send' && effect.to === peer ? [effect.message] : [],
  );
  return [
    {
      ...receiveCall(frames, peer),
      shown: describeFrames(messages, frames),
      name: 'no bit is flipped',
      because: 'Each intact message must be delivered exactly once.',
      explains: ['wrong-delivery'],
      check: (outcomes) => checkIntactDelivery(messages, deliveredIn(outcomes)) ?? checkSender(peer, outcomes),
    },
    // If no frames were sent, only the row above fails.
    ...frames.map((frame, i): Row => {
      const flipped = enumerateBitFlips(frame, bits);
      return {
        ...receiveCall(flipped as readonly Message[], peer),
        name: `each bit of ${messages[i]?.type ?? 'a message'} is flipped, one at a time`,
        because: 'A corrupted message may be dropped, but its corrupted contents must not be delivered.',
        shown: describeFrames(messages.slice(i, i + 1), [frame]),
        check: (outcomes) => checkCorruptDelivery(messages, flipped, outcomes),
      };
    }),
    ...(frames.length > 1 && frames.length === messages.length ? [recoveryRow(messages, frames, { peer, bits })] : []),
  ];
}

/** Builds a row in which only the first frame is corrupted. */
function recoveryRow(messages: readonly Message[], [first, ...intact]: readonly Message[], { peer, bits }: Link): Row {
  const corrupted = enumerateBitFlips(first, bits.slice(0, 1)) as readonly Message[];
  return {
    ...receiveCall([...corrupted, ...intact], peer),
    shown: ['corrupted copies of an earlier message arrive first', ...describeFrames(messages.slice(1), intact)],
    name: 'intact messages follow a corrupted one',
    because: 'A corrupted message must not affect the messages after it.',
    check: (outcomes) => checkIntactDelivery(messages.slice(1), deliveredIn(outcomes).slice(-intact.length)),
  };
}

function describeFrames(messages: readonly Message[], frames: readonly Message[]): readonly string[] {
  return [
    ...messages.map((message) => `sent: ${canonicalText(message)}`),
    ...frames.map((frame) => `on the wire: ${canonicalText(frame)}`),
  ];
}

function receiveCall(frames: readonly Message[], from: NodeId): Pick<Row, 'state' | 'calls'> {
  return {
    state: {},
    calls: [{ call: 'withChecksum', with: { arrives: frames.map((message) => ({ from, message })) } }],
  };
}

function deliveredIn(outcomes: readonly CallOutcome[], field: 'message' | 'from' = 'message'): readonly unknown[] {
  const result = outcomes.at(-1)?.result;
  const delivered = isRecord(result) ? result['delivered'] : undefined;
  return Array.isArray(delivered)
    ? (delivered as readonly unknown[]).map((one) => (isRecord(one) ? one[field] : one))
    : [];
}

function checkIntactDelivery(messages: readonly Message[], delivered: readonly unknown[]): CheckResult {
  return canonicalText(delivered) === canonicalText(messages)
    ? undefined
    : {
        kind: 'wrong-delivery',
        message: `it delivered ${canonicalText(delivered)}; expected ${canonicalText(messages)}`,
        wrong: wrong.result('delivered'),
      };
}

function checkSender(peer: NodeId, outcomes: readonly CallOutcome[]): CheckResult {
  const senders = deliveredIn(outcomes, 'from');
  return senders.every((from) => from === peer)
    ? undefined
    : plainProblem(
        `it named the senders ${canonicalText(senders)}; expected ${peer}`,
        wrong.result(
          'delivered',
          senders.findIndex((from) => from !== peer),
          'from',
        ),
      );
}

function checkCorruptDelivery(
  messages: readonly Message[],
  flipped: readonly unknown[],
  outcomes: readonly CallOutcome[],
): CheckResult {
  const originals = new Set(messages.map((message) => canonicalText(message)));
  const incorrect = deliveredIn(outcomes)
    .map((message) => canonicalText(message))
    .filter((text) => !originals.has(text));
  return incorrect.length === 0
    ? undefined
    : {
        kind: 'corruption-delivered',
        message: `it delivered corrupted contents for ${incorrect.length} of ${flipped.length} bit flips, such as ${incorrect[0] ?? ''}`,
        details: { flips: flipped.length, delivered: incorrect.length },
        wrong: wrong.result(
          'delivered',
          deliveredIn(outcomes).findIndex((message) => !originals.has(canonicalText(message))),
        ),
      };
}

/** Returns copies of `value`, each with one bit flipped in a string, field name, integer or boolean. */
export function enumerateBitFlips(value: unknown, bits = defaultBits): readonly unknown[] {
  if (isRecord(value)) {
    return Object.entries(value).flatMap(([field, item]) => [
      ...enumerateBitFlips(item, bits).map((flipped) => frozenCopy({ ...value, [field]: flipped })),
      ...(flipsOf(field, bits) as readonly string[])
        .filter((other) => !(other in value))
        .map((other) => frozenCopy(renameField(value, field, other))),
    ]);
  }
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    return items.flatMap((item, i) =>
      enumerateBitFlips(item, bits).map((flipped) => frozenCopy(items.with(i, flipped))),
    );
  }
  return flipsOf(value, bits);
}

function renameField(value: object, field: string, other: string): object {
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name === field ? other : name, item as unknown]),
  );
}

function flipsOf(value: unknown, bits: readonly number[]): readonly unknown[] {
  switch (typeof value) {
    case 'boolean':
      return [!value];
    case 'number':
      // Bitwise operators work on signed 32-bit integers.
      return Number.isInteger(value) && Math.abs(value) < 2 ** 31 ? bits.map((bit) => value ^ (1 << bit)) : [];
    case 'string':
      return Array.from({ length: value.length }, (_, i) =>
        bits
          .filter((bit) => bit < CHARACTER_BITS)
          .map((bit) => value.slice(0, i) + String.fromCharCode(value.charCodeAt(i) ^ (1 << bit)) + value.slice(i + 1)),
      ).flat();
    default:
      return [];
  }
}
