import {
  configure,
  Reader,
  Uint8ArrayWriter,
  WARNING_APPENDED_DATA,
  WARNING_PREPENDED_DATA,
  ZipReader,
  type FileEntry,
} from '@zip.js/zip.js/lib/zip-core-custom.js';

// The only reader of zips. Use fflate only to write them, because it verifies no checksums.

/** Random access to a zip, so that it need not fit into memory. */
export interface ZipSource {
  readonly size: number;
  readonly read: (offset: number, length: number) => Promise<Uint8Array>;
}

export interface ZipEntry {
  /** Has forward slashes, and ends with one for a folder. It may be absolute or contain `..`. */
  readonly path: string;
  /** The unpacked size that the zip declares. Check it before calling `read`. */
  readonly size: number;
  readonly packedSize: number;
  readonly modified: Date;
  readonly isLink: boolean;
  readonly isEncrypted: boolean;
  /** It is stored or deflated. */
  readonly hasSupportedMethod: boolean;
  /** Never unpacks much more than `size`. Returns null unless the data has the declared size and checksum. */
  readonly read: () => Promise<Uint8Array | null>;
}

export type ZipProblem = 'damaged' | 'too-many-entries';

/** Leaves room for a workbook with its node_modules, which has a few thousand entries. Each takes 3 KB of memory. */
export const ZIP_ENTRIES_MAX = 100_000;
const DIRECTORY_BYTES_MAX = 32 * 1024 ** 2;
/** The fixed part of an entry's record in the directory. */
const RECORD_BYTES = 46;
const METHOD_STORED = 0;
const METHOD_DEFLATED = 8;
/** Deflate expands its input at most 1,032 times, so one chunk unpacks to about 4 MiB at most. */
const CHUNK_BYTES = 4096;

configure({ chunkSize: CHUNK_BYTES, useWebWorkers: false });

/** Lists a zip's files and folders, reading only its directory. It runs in Node.js and in browsers. */
export async function readZip(
  source: ZipSource,
  entriesMax: number = ZIP_ENTRIES_MAX,
): Promise<readonly ZipEntry[] | ZipProblem> {
  const zip = new ZipReader(new SourceReader(source), {
    checkCrc32: true,
    // Local headers may disagree with the directory, whose checksum decides.
    checkLocalDirectory: false,
    // One entry's damaged size would make its intact neighbour unreadable. Callers limit how much they unpack.
    checkOverlappingEntry: false,
  });
  const entries: ZipEntry[] = [];
  let listedBytes = 0;
  try {
    for await (const entry of zip.getEntriesGenerator({ filenameValidation: 'tolerant' })) {
      // Only the name marks a folder here, because no checksum covers the attributes.
      if (entries.push(toZipEntry(entry as FileEntry)) > entriesMax) return 'too-many-entries';
      listedBytes += RECORD_BYTES + entry.rawFilename.length + entry.rawExtraField.length + entry.rawComment.length;
    }
  } catch (error) {
    return error instanceof DirectoryTooLargeError ? 'too-many-entries' : 'damaged';
  }
  // A damaged count of entries would hide the last files.
  return listedBytes !== zip.directoryLength || isEmbedded(zip) ? 'damaged' : entries;
}

export function blobSource(blob: Blob): ZipSource {
  return {
    size: blob.size,
    read: async (offset, length) => new Uint8Array(await blob.slice(offset, offset + length).arrayBuffer()),
  };
}

/** In a truncated zip, the last directory may be that of another zip inside it. */
function isEmbedded({ warnings = [] }: ZipReader<unknown>): boolean {
  return [WARNING_PREPENDED_DATA, WARNING_APPENDED_DATA].every((one) => warnings.some(({ reason }) => reason === one));
}

function toZipEntry(entry: FileEntry): ZipEntry {
  return {
    path: entry.filename.replaceAll('\\', '/'),
    size: entry.uncompressedSize,
    packedSize: entry.compressedSize,
    modified: entry.lastModDate,
    isLink: entry.symlink,
    isEncrypted: entry.encrypted,
    hasSupportedMethod: [METHOD_STORED, METHOD_DEFLATED].includes(entry.compressionMethod),
    read: () => entry.getData(new Uint8ArrayWriter()).catch(() => null),
  };
}

class DirectoryTooLargeError extends Error {}

class SourceReader extends Reader<ZipSource> {
  readonly #source: ZipSource;

  constructor(source: ZipSource) {
    super(source);
    this.#source = source;
    this.size = source.size;
  }

  override async readUint8Array(offset: number, length: number): Promise<Uint8Array> {
    const available = Math.min(length, this.size - offset);
    // Files are read in chunks, but the directory in one piece.
    if (available > DIRECTORY_BYTES_MAX) throw new DirectoryTooLargeError();
    return offset >= 0 && available > 0 ? this.#source.read(offset, available) : new Uint8Array();
  }
}
