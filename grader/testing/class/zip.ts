import { crc32, deflateRawSync } from 'node:zlib';

export interface ZipEntry {
  readonly name: string;
  readonly text?: string;
  /** Unix file type and permissions. Defaults to a regular file. */
  readonly mode?: number;
  /** The uncompressed size to write in the headers. Defaults to the real size. */
  readonly declaredSize?: number;
  readonly flags?: number;
}

const UTF8 = 0x800;
const REGULAR = 0o100644;

/** Builds a zip without validation, so that tests can use invalid names and sizes. */
export function zipOf(entries: readonly ZipEntry[]): Buffer {
  const files: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const { name, text = '', mode = REGULAR, declaredSize, flags = UTF8 } of entries) {
    const data = Buffer.from(text);
    const packed = deflateRawSync(data);
    const path = Buffer.from(name);
    // The fields from "flags" to "extra field length", shared by the local header and the central directory.
    const common = Buffer.alloc(24);
    common.writeUInt16LE(flags, 0);
    common.writeUInt16LE(8, 2);
    common.writeUInt32LE(crc32(data), 8);
    common.writeUInt32LE(packed.length, 12);
    common.writeUInt32LE(declaredSize ?? data.length, 16);
    common.writeUInt16LE(path.length, 20);
    const file = Buffer.concat([Buffer.from('PK\x03\x04\x14\0', 'latin1'), common, path, packed]);
    const rest = Buffer.alloc(14);
    rest.writeUInt32LE((mode << 16) >>> 0, 6);
    rest.writeUInt32LE(offset, 10);
    files.push(file);
    directory.push(Buffer.concat([Buffer.from('PK\x01\x02\x14\x03\x14\0', 'latin1'), common, rest, path]));
    offset += file.length;
  }
  const end = Buffer.alloc(18);
  const size = Buffer.concat(directory).length;
  end.writeUInt16LE(entries.length, 4);
  end.writeUInt16LE(entries.length, 6);
  end.writeUInt32LE(size, 8);
  end.writeUInt32LE(offset, 12);
  return Buffer.concat([...files, ...directory, Buffer.from('PK\x05\x06', 'latin1'), end]);
}
