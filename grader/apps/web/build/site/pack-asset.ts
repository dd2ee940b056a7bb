import { deflateRawSync } from 'node:zlib';

/** Compresses an asset that has solutions, so that opening it in a browser gives nothing away. It is no secret. */
export function packAsset(text: string): Uint8Array {
  return deflateRawSync(text, { level: 9 });
}
