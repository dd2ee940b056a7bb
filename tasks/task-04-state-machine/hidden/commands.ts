import { canonicalText, type Call } from '#harness/suite';
import type { ApplyResult, Command, Index, Plain } from '#tasks/task-04-state-machine';

export const set = (key: string, value: Plain): Command => ({ op: 'put', key, value });
export const get = (key: string): Command => ({ op: 'get', key });
export const remove = (key: string): Command => ({ op: 'delete', key });
export const cas = (key: string, expected: Plain, value: Plain): Command => ({ op: 'cas', key, expected, value });
export const noop: Command = { op: 'noop' };
/** An unknown operation with all the fields of a put and a cas. */
export const unknownCommand = { op: 'increment', key: 'k', expected: 1, value: 5 } as unknown as Command;

/** Matches a result with `ok: false` and any error message. */
export const refused = Symbol('refused');
export const found = (value: Plain): ApplyResult => ({ ok: true, value });
export const done = found(null);
export type ExpectedResult = ApplyResult | typeof refused;

export function matchesExpected(got: unknown, wanted: ExpectedResult): boolean {
  const { ok, value, error } = (got ?? {}) as { ok?: unknown; value?: unknown; error?: unknown };
  if (wanted === refused) return ok === false && typeof error === 'string';
  return ok === true && wanted.ok && canonicalText(value) === canonicalText(wanted.value);
}

const formatExpected = (wanted: ExpectedResult): string =>
  wanted === refused ? '{"error":…,"ok":false}' : canonicalText(wanted);

function formatCommand({ op, ...rest }: Command): string {
  return [op, ...Object.values(rest as Record<string, Plain>).map(canonicalText)].join(' ');
}

export function describeMismatch(index: Index, command: Command, got: unknown, wanted: ExpectedResult): string {
  return `result of entry ${index}, ${formatCommand(command)}: ${canonicalText(got)}; expected ${formatExpected(wanted)}`;
}

export type Step = readonly [command: Command, wanted: ExpectedResult];

export const apply = (index: Index, command: Command): Call => ({
  call: 'applyCommand',
  on: 'machine',
  with: { index, command },
});
