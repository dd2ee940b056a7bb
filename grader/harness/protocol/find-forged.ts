import { isRecord } from '../kernel/plain.ts';
import { simulatedSigner } from '../signing/simulated-crypto.ts';
import { isSigned, type SignedMessage } from './value-text.ts';

/** Any signer can verify any signature, so the name is arbitrary. */
const { verify } = simulatedSigner('nobody');

/** Returns the first message with an invalid signature, which may be the value itself or lie inside it. */
export function findForged(value: unknown): SignedMessage | undefined {
  if (isSigned(value) && !verify(value)) return value;
  const members: readonly unknown[] = Array.isArray(value) || isRecord(value) ? Object.values(value) : [];
  return members.map(findForged).find((forged) => forged !== undefined);
}
