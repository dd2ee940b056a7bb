import { createHash } from 'node:crypto';
import { canonicalText, frozenCopy, isRecord } from '../kernel/plain.ts';
import type { NodeId } from '../node/node.ts';
import type { Signed, Signer } from '../node/signing.ts';

/** 64 bits are enough to avoid accidental collisions, and simulated adversaries don't search for them. */
const DIGEST_LENGTH = 16;

/** Returns the truncated hexadecimal SHA-256 of a value's canonical text. */
export function digest(value: unknown): string {
  return createHash('sha256').update(canonicalText(value)).digest('hex').slice(0, DIGEST_LENGTH);
}

/** Truncated like a digest, so that traces stay readable. */
const SIGNATURE_LENGTH = 16;

/** Objects signed in this process. They are frozen and passed by reference, so verifying them needs no hashing. */
const knownValid = new WeakSet<object>();

/**
 * Creates a simulated signer, based on a keyed hash whose keys are private to this file. Signatures are the same in
 * every run and process, so suites can define signed messages as data.
 *
 * Each node gets only its own signer. Code that derived the keys could forge signatures, but the `UNFORGED` checker
 * would detect that, and no checker trusts a node's claims about what it received.
 */
export function simulatedSigner(node: NodeId): Signer {
  return {
    sign: <Content extends object>(unsigned: Content): Signed<Content> => {
      const content = frozenCopy({ ...unsigned, signer: node, signature: '' }, undefined, 'the content to sign');
      const signed = frozenCopy({ ...content, signature: signatureOf(node, content) });
      knownValid.add(signed);
      return signed;
    },
    verify: (signed) => {
      if (!isRecord(signed)) return false;
      if (knownValid.has(signed)) return true;
      const { signer, signature } = signed;
      return (
        typeof signer === 'string' &&
        typeof signature === 'string' &&
        signatureOf(signer, { ...signed, signature: '' }) === signature
      );
    },
  };
}

function signatureOf(node: NodeId, content: object): string {
  return createHash('sha256')
    .update(`simulated key of ${JSON.stringify(node)}\n${canonicalText(content)}`)
    .digest('hex')
    .slice(0, SIGNATURE_LENGTH);
}
