import type { Context, NodeId } from './node.ts';

/**
 * Content with signature fields added at the top level, so that `type` stays accessible. The signature covers every
 * other field, including `signer`. Castro & Liskov 1999, §2 write a message m signed by node i as ⟨m⟩σi.
 */
export type Signed<Content extends object> = Content & {
  /** The claimed signer, which may differ from a sender named in the content. Trust it only after `verify`. */
  readonly signer: NodeId;
  readonly signature: string;
};

/** Signs with one node's key and verifies any node's signatures. */
export interface Signer {
  /**
   * Returns a frozen copy signed by this node, replacing any `signer` and `signature` fields. Throws on non-plain data.
   */
  readonly sign: <Content extends object>(content: Content) => Signed<Content>;
  /** Whether `signed.signer` signed exactly this content. Accepts any value and ignores key order. */
  readonly verify: (signed: unknown) => boolean;
}

/** The context for Byzantine protocols, which adds signatures and digests. */
export interface SigningContext extends Context, Signer {
  /** Returns a short hash of a value, independent of key order. */
  readonly digest: (value: unknown) => string;
}
