import type { Call } from '#harness/suite';
import type { ApplyResult, Command, Index, LogEntry, Plain } from '#tasks/task-04-state-machine';

export const set = (key: string, value: Plain): Command => ({ op: 'put', key, value });
export const get = (key: string): Command => ({ op: 'get', key });
export const remove = (key: string): Command => ({ op: 'delete', key });
export const cas = (key: string, expected: Plain, value: Plain): Command => ({ op: 'cas', key, expected, value });
export const noop: Command = { op: 'noop' };

/** An unknown operation with all the fields of a put and a cas. */
export const unknownCommand = { op: 'increment', key: 'k', expected: 1, value: 5 } as unknown as Command;

/** Matches a result with `ok: false` and any error message. */
export const anyFailure = Symbol('refused');

export const found = (value: Plain): ApplyResult => ({ ok: true, value });
export const okNull = found(null);
export type ExpectedResult = ApplyResult | typeof anyFailure;

/** A command, and the result that it must have. */
export type Step = readonly [command: Command, wanted: ExpectedResult];

/** Calls applyCommand on the row's state machine. */
export const apply = (index: Index, command: Command): Call => ({
  call: 'applyCommand',
  on: 'machine',
  with: { index, command },
});

export const readDigest: Call = { call: 'digest', on: 'machine' };

export const logWith = (commands: readonly Command[]): LogEntry[] => commands.map((command) => ({ term: 1, command }));

export const threePuts: readonly Step[] = [
  [set('a', 1), okNull],
  [set('b', 2), okNull],
  [set('a', 3), okNull],
];

/** Four commands that have the same results however often they are repeated. */
export const round: readonly Step[] = [
  [remove('k'), okNull],
  [set('k', 1), okNull],
  [cas('k', 1, 2), okNull],
  [get('k'), found(2)],
];

/** A command to apply, or a digest check: `=` must equal the digest at the first `=`, and `≠` must differ from it. */
export type DigestStep = Command | '=' | '≠';

/**
 * Returns steps that apply three puts in all six orders and expect equal digests. Each order starts by deleting the
 * three keys.
 */
export function inAnyOrder(puts: readonly Command[]): readonly DigestStep[] {
  const orders = puts.flatMap((first) =>
    puts.flatMap((second) =>
      puts
        .filter((third) => first !== second && second !== third && third !== first)
        .map((third) => [first, second, third]),
    ),
  );
  const removals = puts.flatMap((command) => ('key' in command ? [remove(command.key)] : []));
  return orders.flatMap((order): DigestStep[] => [...removals, ...order, '=']);
}

/** Builds an object with the fields f1, f2 and so on, written in this order. */
export const fieldsIn = (order: readonly number[]): Plain => Object.fromEntries(order.map((n) => [`f${n}`, n]));
