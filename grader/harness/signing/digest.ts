import { createHash } from 'node:crypto';
import { canonicalText } from '../kernel/plain.ts';

/** 64 bits are enough to avoid accidental collisions, and simulated adversaries don't search for them. */
const DIGEST_LENGTH = 16;

/** Returns the truncated hexadecimal SHA-256 of a value's canonical text. */
export function digest(value: unknown): string {
  return createHash('sha256').update(canonicalText(value)).digest('hex').slice(0, DIGEST_LENGTH);
}
