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
export const anyFailure = Symbol('refused');
export const found = (value: Plain): ApplyResult => ({ ok: true, value });
export const okNull = found(null);
type ExpectedResult = ApplyResult | typeof anyFailure;

export function matchesExpected(actual: unknown, expectedResult: ExpectedResult): boolean {
  const { ok, value, error } = (actual ?? {}) as { ok?: unknown; value?: unknown; error?: unknown };
  if (expectedResult === anyFailure) return ok === false && typeof error === 'string';
  return ok === true && expectedResult.ok && canonicalText(value) === canonicalText(expectedResult.value);
}

const formatExpected = (expectedResult: ExpectedResult): string =>
  expectedResult === anyFailure ? '{"error":…,"ok":false}' : canonicalText(expectedResult);

export function describeMismatch(
  index: Index,
  command: Command,
  actual: unknown,
  expectedResult: ExpectedResult,
): string {
  return `entry ${index}, ${canonicalText(command)}, had the result ${canonicalText(actual)}; expected ${formatExpected(expectedResult)}`;
}

export type Step = readonly [command: Command, wanted: ExpectedResult];

export const apply = (index: Index, command: Command): Call => ({
  call: 'applyCommand',
  on: 'machine',
  with: { index, command },
});

/** Returns the path of the part of a result that does not match. */
export function wrongPartOf(actual: unknown, expectedResult: ExpectedResult): readonly string[] {
  if (typeof actual !== 'object' || actual === null) return [];
  const isOk = expectedResult !== anyFailure && expectedResult.ok;
  if ((actual as { ok?: unknown }).ok !== isOk) return ['ok'];
  return [isOk ? 'value' : 'error'];
}
