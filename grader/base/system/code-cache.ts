import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire, Module } from 'node:module';
import { dirname, join } from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { replaceFile } from './replace-file.ts';

const CHECKSUM_BYTES = 4;

/**
 * Loads a large CommonJS file into `require.cache`, using the bytecode that an earlier process stored in `folder`.
 * Returns a function that stores it. Call that after using the module, so that lazily compiled functions are included.
 * Node's own compile cache leaves those out, which makes a type check a sixth slower.
 */
export function loadWithCodeCache(file: string, folder: string): () => Promise<void> {
  const source = readFileSync(file);
  // V8 checks only the source's length, and crashes on damaged bytecode.
  const key = createHash('sha256')
    .update([process.version, process.arch, crc32(source)].join())
    .digest('hex');
  const cacheFile = join(folder, `${key.slice(0, 16)}.bytecode`);
  const cachedData = readIntact(cacheFile);
  const script = new Script(Module.wrap(source.toString()), { filename: file, cachedData });
  const module = new Module(file);
  const require = createRequire(file);
  const evaluate = script.runInThisContext() as (...args: unknown[]) => void;
  evaluate(module.exports, require, module, file, dirname(file));
  require.cache[file] = Object.assign(module, { filename: file, loaded: true });
  let isStored = cachedData !== undefined && !script.cachedDataRejected;
  return async () => {
    if (isStored) return;
    isStored = true;
    const bytecode = script.createCachedData();
    // Without a writable folder, the next process only starts more slowly.
    await replaceFile(cacheFile, Buffer.concat([checksumOf(bytecode), bytecode])).catch(() => undefined);
  };
}

function readIntact(file: string): Buffer | undefined {
  try {
    const stored = readFileSync(file);
    const bytecode = stored.subarray(CHECKSUM_BYTES);
    return checksumOf(bytecode).equals(stored.subarray(0, CHECKSUM_BYTES)) ? bytecode : undefined;
  } catch {
    return undefined;
  }
}

function checksumOf(bytes: Buffer): Buffer {
  const checksum = Buffer.alloc(CHECKSUM_BYTES);
  checksum.writeUInt32LE(crc32(bytes));
  return checksum;
}
