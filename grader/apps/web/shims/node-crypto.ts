import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** A browser implementation of the subset of Node.js's `createHash` that the simulator uses. */
export function createHash(_algorithm: 'sha256'): Hash {
  return new Hash(sha256.create());
}

class Hash {
  readonly #hash: ReturnType<typeof sha256.create>;

  constructor(hash: ReturnType<typeof sha256.create>) {
    this.#hash = hash;
  }

  update(text: string): this {
    this.#hash.update(utf8ToBytes(text));
    return this;
  }

  copy(): Hash {
    return new Hash(this.#hash.clone());
  }

  digest(_encoding: 'hex'): string {
    return bytesToHex(this.#hash.digest());
  }
}
