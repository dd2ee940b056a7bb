import { checkLinearizable } from '../../../harness/checkers/linearizability/check.ts';
import { registerSpecification, type Operation } from '../../../harness/checkers/linearizability/specification.ts';

/** An operation on a register that starts at 0. No two writes have the same value. */
export interface RegisterOperation {
  readonly client: string;
  readonly type: 'read' | 'write';
  readonly value: number;
  readonly start: number;
  readonly end: number;
  /** Set if the client gave up at `end`. The write may take effect later, or never. */
  readonly hasTimedOut: boolean;
}

export type History = readonly RegisterOperation[];

export function isLinearizable(history: History): boolean {
  const operations = history.map(({ client, type, value, start, end, hasTimedOut }, id): Operation => ({
    id,
    client,
    call: type === 'read' ? { type, key: 'x' } : { type, key: 'x', value },
    invokedAt: start,
    ...(!hasTimedOut && {
      returnedAt: end,
      result: type === 'read' ? { type: 'read_ok', value } : { type: 'write_ok' },
    }),
  }));
  return checkLinearizable(operations, { ...registerSpecification, initial: 0 }).verdict === 'linearizable';
}

/** Returns a legal order of the operations, if there is one. */
export function findOrder(history: History, value = 0): History | undefined {
  if (history.length === 0) return [];
  for (const first of history) {
    if ((first.type === 'read' && first.value !== value) || history.some((other) => precedes(other, first))) continue;
    const rest = findOrder(
      history.filter((other) => other !== first),
      first.value,
    );
    if (rest) return [first, ...rest];
  }
  return undefined;
}

/**
 * Says why `read` makes the history non-linearizable. Each value is written once, so either the read precedes its write,
 * or some other value must come both before and after the read's value.
 */
export function explainIllegalRead(history: History, read: RegisterOperation): string {
  const nameOf = (one: RegisterOperation): string =>
    `${one.client}'s ${one.type}${one === read ? '' : ` of ${one.value}`}`;
  const describe = ([a, b]: Precedence): string => `${nameOf(a)} ends before ${nameOf(b)} starts`;
  const precedences = history.flatMap((a) => history.filter((b) => precedes(a, b)).map((b): Precedence => [a, b]));
  const tooEarly = precedences.find(([a, b]) => a === read && b.type === 'write' && b.value === read.value);
  if (tooEarly) return `${describe(tooEarly)}.`;
  for (const second of precedences) {
    const [{ value: newer }, { value: older }] = second;
    if (newer === older || !second.includes(read)) continue;
    if (older === 0) return `${describe(second)}, and the register can't go back from ${newer} to 0.`;
    const first = precedences.find(([a, b]) => a.value === older && b.value === newer);
    if (first)
      return `${describe(first)}, so the register held ${older} before ${newer}. But ${describe(second)}, and the register can't go back to ${older}.`;
  }
  throw new Error('The read is legal.');
}

type Precedence = readonly [earlier: RegisterOperation, later: RegisterOperation];

function precedes(a: RegisterOperation, b: RegisterOperation): boolean {
  return !a.hasTimedOut && a.end < b.start;
}
