import { deflateSync } from 'fflate';
import { UsageError } from '../../../../support/usage-error.ts';

export interface ZipEntry {
  readonly path: string;
  /** The unpacked size that the zip declares. */
  readonly size: number;
  readonly packedSize: number;
  readonly modified: Date;
  /** Never unpacks much more than `size`. Throws a UsageError if the entry is damaged or encrypted. */
  readonly read: () => Promise<Uint8Array>;
}

const END_SIGNATURE = 0x06054b50;
const ENTRY_SIGNATURE = 0x02014b50;
const END_BYTES = 22;
const COMMENT_BYTES_MAX = 0xffff;
const ENTRY_BYTES = 46;
const LOCAL_HEADER_BYTES = 30;
const DIRECTORY_BYTES_MAX = 32 * 1024 * 1024;
/** A field with this value is continued in a Zip64 record. */
const ZIP64 = 0xffffffff;
const METHOD_STORED = 0;
const METHOD_DEFLATED = 8;
const GZIP_HEADER = new Uint8Array([0x1f, 0x8b, METHOD_DEFLATED, 0, 0, 0, 0, 0, 0, 0xff]);
/** Deflate expands its input at most 1,032 times, so one chunk unpacks to at most 4 MiB. */
const CHUNK_BYTES = 4096;

const DAMAGED = 'It is truncated, damaged or not a zip. Download or pack it again.';
const UNSUPPORTED = 'Unpack it, and import the task files or a standard zip of the folders tasks and .grade.';

/**
 * Lists a zip's files, reading only its directory. Throws a UsageError if it can't be read. The reader of fflate
 * is not used because it verifies no checksums, and so would import damaged code.
 */
export async function readZip(zip: Blob): Promise<readonly ZipEntry[]> {
  try {
    const tail = await viewOf(zip.slice(-END_BYTES - COMMENT_BYTES_MAX));
    let end = tail.byteLength - END_BYTES;
    while (tail.getUint32(end, true) !== END_SIGNATURE) end -= 1;
    const [size, start] = [tail.getUint32(end + 12, true), tail.getUint32(end + 16, true)];
    if (start === ZIP64) throw new UsageError(`It uses the Zip64 format. ${UNSUPPORTED}`);
    if (size > DIRECTORY_BYTES_MAX) throw new UsageError(`It has too many files. ${UNSUPPORTED}`);
    return listEntries(zip, await viewOf(zip.slice(start, start + size)), size);
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(DAMAGED);
  }
}

function listEntries(zip: Blob, directory: DataView, directoryBytes: number): readonly ZipEntry[] {
  const entries: ZipEntry[] = [];
  for (let next = 0; next < directoryBytes;) {
    const at = next;
    const short = (offset: number): number => directory.getUint16(at + offset, true);
    const long = (offset: number): number => directory.getUint32(at + offset, true);
    if (long(0) !== ENTRY_SIGNATURE) throw new UsageError(DAMAGED);
    const name = new Uint8Array(directory.buffer, at + ENTRY_BYTES, short(28));
    const path = new TextDecoder().decode(name).replaceAll('\\', '/');
    const [isEncrypted, method, crc, packedSize, size] = [
      (short(8) & 1) === 1,
      short(10),
      long(16),
      long(20),
      long(24),
    ];
    if (size === ZIP64) throw new UsageError(`It uses the Zip64 format. ${UNSUPPORTED}`);
    const read = async (): Promise<Uint8Array> => {
      if (isEncrypted) throw new UsageError(`It is encrypted. ${UNSUPPORTED}`);
      if (method !== METHOD_STORED && method !== METHOD_DEFLATED)
        throw new UsageError(`It uses an unsupported compression method. ${UNSUPPORTED}`);
      try {
        const header = await viewOf(zip.slice(long(42), long(42) + LOCAL_HEADER_BYTES));
        const start = long(42) + LOCAL_HEADER_BYTES + header.getUint16(26, true) + header.getUint16(28, true);
        const packed = new Uint8Array(await zip.slice(start, start + packedSize).arrayBuffer());
        return await inflateChecked(method === METHOD_STORED ? deflateSync(packed, { level: 0 }) : packed, crc, size);
      } catch {
        throw new UsageError(`${path} is damaged in the zip. Download or pack it again.`);
      }
    };
    if (!path.endsWith('/')) entries.push({ path, size, packedSize, modified: dosDate(short(14), short(12)), read });
    next += ENTRY_BYTES + short(28) + short(30) + short(32);
  }
  return entries;
}

/** Frames the data as gzip, so that the browser verifies its checksum and size. */
async function inflateChecked(deflated: Uint8Array<ArrayBuffer>, crc: number, size: number): Promise<Uint8Array> {
  const trailer = new DataView(new ArrayBuffer(8));
  trailer.setUint32(0, crc, true);
  trailer.setUint32(4, size, true);
  const input = new ReadableStream<BufferSource>({
    start: (controller) => {
      controller.enqueue(GZIP_HEADER);
      for (let at = 0; at < deflated.length; at += CHUNK_BYTES)
        controller.enqueue(deflated.subarray(at, at + CHUNK_BYTES));
      controller.enqueue(new Uint8Array(trailer.buffer));
      controller.close();
    },
  });
  const bytes = new Uint8Array(size);
  let length = 0;
  const output = new WritableStream<Uint8Array>({
    write: (chunk) => {
      // Throws, and so ends the unpacking, if the entry exceeds its declared size.
      bytes.set(chunk, length);
      length += chunk.length;
    },
  });
  await input.pipeThrough(new DecompressionStream('gzip')).pipeTo(output);
  return bytes;
}

async function viewOf(blob: Blob): Promise<DataView> {
  return new DataView(await blob.arrayBuffer());
}

function dosDate(date: number, time: number): Date {
  return new Date(1980 + (date >> 9), ((date >> 5) & 15) - 1, date & 31, time >> 11, (time >> 5) & 63, (time & 31) * 2);
}
