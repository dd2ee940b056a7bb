import { ValueNames, type StoredNames } from '../../explain/diagram/value-names.ts';
import { isRecord } from '../../harness/kernel/plain.ts';
import { findInPresentations } from '../../harness/protocol/registry.ts';
import { isHash, isSigned, withShortHashes, type SignedMessage } from '../../harness/protocol/value-text.ts';
import type { DigestedValue } from '../../harness/protocol/adapter.ts';
import { digest } from '../../harness/signing/simulated-crypto.ts';
import type { CallOutcome, Row } from '../../harness/suite/row.ts';

/** For digests of values that no message reveals. Suites call their values A, B and C. */
const UNKNOWN_NAMES = ['X', 'Y', 'Z'];

/** Returns the value in this message that other messages refer to by digest. */
export function digestedIn(message: SignedMessage): DigestedValue | undefined {
  return findInPresentations(({ adapter }) => adapter.digested?.(message));
}

/**
 * Names the digests in a row's signed messages after their values, which any of the table's `rows` may reveal. Digests
 * are computed from the values, because a message may lie about its own.
 */
export function digestNamesOf(row: Row, outcomes: readonly CallOutcome[], rows: readonly Row[]): StoredNames {
  const own = signedMessagesIn([row.state, row.calls, outcomes.map(({ effects }) => effects)]);
  if (own.length === 0) return [];
  const revealed = revealedBy(own);
  const known = new Map([...revealedBy(signedMessagesIn(rows.map(({ calls }) => calls))), ...revealed]);
  const cited = own.flatMap(({ signature: _signature, ...fields }) => Object.values(fields).filter(isHash));
  const unknownNames = [...UNKNOWN_NAMES];
  const uses = new Map<string, number>();
  return [...new Set([...revealed.keys(), ...cited])].flatMap((hash): StoredNames => {
    const name = known.get(hash) ?? unknownNames.shift();
    if (name === undefined) return [];
    const count = (uses.get(name) ?? 0) + 1;
    uses.set(name, count);
    return [[withShortHashes(hash), count === 1 ? name : `${name} (version ${count})`]];
  });
}

/** Returns a function that replaces the abbreviated digests in a text. */
export function renamerOf(names: StoredNames | undefined): (text: string) => string {
  return new ValueNames([], names).rename;
}

function revealedBy(messages: readonly SignedMessage[]): ReadonlyMap<string, string> {
  return new Map(messages.flatMap((message) => digestedIn(message) ?? []).map((one) => [digest(one.value), one.name]));
}

/** Lists the signed messages in plain data, each before those that it contains. */
export function signedMessagesIn(value: unknown): readonly SignedMessage[] {
  const inner = Array.isArray(value) || isRecord(value) ? Object.values(value).flatMap(signedMessagesIn) : [];
  return isSigned(value) ? [value, ...inner] : inner;
}
