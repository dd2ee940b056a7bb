import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { decode, encode, type Json } from '../../harness/kernel/json.ts';
import { isObject, isRecord } from '../../harness/kernel/plain.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { FileLockedError } from '../../base/system/platform.ts';
import { removeFile, replaceFile, syncFolder } from '../../base/system/replace-file.ts';

const VERSION = 1;

/** A server's disk file can't be read or written. The message is shown to the user. */
export class DiskProblem extends Error {}

/** One server's durable fields, stored in a file that is replaced atomically. */
export interface NodeDisk {
  /** How many times the server has started with this disk before. */
  readonly incarnation: number;
  /** The contents at startup. Empty for the first incarnation. */
  readonly contents: StateCopy;
  /** Resolves when the contents would survive a power failure. They must be a copy that never changes. */
  readonly write: (contents: StateCopy) => Promise<void>;
}

/** Opens a server's disk file and records a new incarnation in it. Starts empty unless `keepExisting` is true. */
export async function openNodeDisk(folder: string, node: string, keepExisting: boolean): Promise<NodeDisk> {
  const file = join(folder, `${encodeURIComponent(node)}.json`);
  try {
    await mkdir(folder, { recursive: true });
    if (!keepExisting) await removeFile(file);
    const before = keepExisting ? await readDisk(file, node) : undefined;
    const incarnation = before?.incarnation ?? 0;
    const contents = before?.contents ?? {};
    const header = `{"version":${VERSION},"node":${JSON.stringify(node)},"lives":${incarnation + 1},"durable":`;
    const write = async (fields: StateCopy): Promise<void> => {
      await replaceFile(file, Buffer.concat([Buffer.from(header), ...serializeFields(fields), Buffer.from('}\n')]));
      await syncFolder(folder);
    };
    // Message ids derive from the incarnation number, so it must be durable before anything is sent.
    await write(contents);
    return { incarnation, contents, write: (fields) => write(fields).catch(rethrowAsDiskProblem(file)) };
  } catch (error) {
    return error instanceof DiskProblem ? Promise.reject(error) : rethrowAsDiskProblem(file)(error);
  }
}

/** Returns the JSON of `encode(fields)` in pieces. Most writes repeat the last snapshot, whose piece is reused. */
function serializeFields(fields: StateCopy): readonly Buffer[] {
  // The codec has another form for an object with these keys.
  if (Object.hasOwn(fields, '$') || Object.hasOwn(fields, '__proto__')) return [serialize(fields)];
  const pieces = Object.entries(fields).flatMap(([name, value], i) => [
    Buffer.from(`${i > 0 ? ',' : ''}${JSON.stringify(name)}:`),
    serialize(value),
  ]);
  return [Buffer.from('{'), ...pieces, Buffer.from('}')];
}

const serialized = new WeakMap<object, Buffer>();

function serialize(value: unknown): Buffer {
  const bytes = (isObject(value) ? serialized.get(value) : undefined) ?? Buffer.from(JSON.stringify(encode(value)));
  if (isObject(value)) serialized.set(value, bytes);
  return bytes;
}

function rethrowAsDiskProblem(file: string): (error: unknown) => never {
  return (error) => {
    const advice = error instanceof FileLockedError ? '' : ' Free some space, or choose another folder.';
    throw new DiskProblem(`The server's disk ${file} can't be written: ${(error as Error).message}.${advice}`);
  };
}

async function readDisk(
  file: string,
  node: string,
): Promise<{ readonly incarnation: number; readonly contents: StateCopy } | undefined> {
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  });
  if (text === undefined) return undefined;
  const stored = parse(text);
  const advice = 'Choose another folder. Removing the file gives an empty disk, which can lose committed values.';
  if (!stored)
    throw new DiskProblem(`The server's disk ${file} is damaged, or was not written by this command. ${advice}`);
  if (stored.node !== node)
    throw new DiskProblem(`The disk ${file} belongs to ${stored.node}, not to ${node}. ${advice}`);
  return stored;
}

function parse(
  text: string,
): { readonly node: string; readonly incarnation: number; readonly contents: StateCopy } | null {
  try {
    const value: unknown = JSON.parse(text);
    if (!isRecord(value) || value['version'] !== VERSION || typeof value['node'] !== 'string') return null;
    const { node, lives: incarnation } = value;
    const contents = decode(value['durable'] as Json);
    return isRecord(contents) && Number.isSafeInteger(incarnation) && (incarnation as number) > 0
      ? { node, incarnation: incarnation as number, contents }
      : null;
  } catch {
    return null;
  }
}
