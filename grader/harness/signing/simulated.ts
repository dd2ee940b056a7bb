import { createHash } from 'node:crypto';
import { canonicalText, frozenCopy, isRecord } from '../kernel/plain.ts';
import type { NodeId } from '../node/node.ts';
import type { Signed, Signer } from '../node/signing.ts';

/** As long as a digest, so that traces stay readable. */
const CHARACTERS = 16;

/** What was signed here. It can't change any more, and nodes get it as it is: so most signatures needn't be worked out again. */
const genuine = new WeakSet<object>();

/**
 * Signatures for simulations: a keyed hash, whose keys never leave this file. The same content gives the same signature in
 * every run and every process, so that suites can write signed messages down as data. A node gets the signer of its own name and no
 * other; code that works the keys out for itself could sign for all, which the rule `UNFORGED` would notice. It would gain nothing: no rule
 * trusts what a node says it has received.
 */
export function simulatedSigner(node: NodeId): Signer {
  return {
    sign: <Content extends object>(given: Content): Signed<Content> => {
      const content = frozenCopy({ ...given, signer: node, signature: '' }, undefined, 'what is to be signed');
      const signed = frozenCopy({ ...content, signature: signatureOf(node, content) });
      genuine.add(signed);
      return signed;
    },
    verify: (signed) => {
      if (!isRecord(signed)) return false;
      if (genuine.has(signed)) return true;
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
    .slice(0, CHARACTERS);
}
