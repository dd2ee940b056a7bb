import { TextReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js/lib/zip-core-custom.js';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { zipOf } from '../../testing/class/zip.ts';
import { blobSource, readZip, type ZipSource } from './read-zip.ts';

const TEXT = 'return half + 1;';
const sourceOf = (zip: Uint8Array) => blobSource(new Blob([new Uint8Array(zip)]));

async function unpack(zip: Uint8Array) {
  const entries = await readZip(sourceOf(zip));
  if (typeof entries === 'string') return entries;
  return Promise.all(
    entries.map(async ({ path, read }) => {
      const bytes = await read();
      return { path, text: bytes && new TextDecoder().decode(bytes) };
    }),
  );
}

test.each([
  ['Zip64', { zip64: true, dataDescriptor: false }],
  ['streamed', { zip64: false, dataDescriptor: true }],
  ['streamed Zip64', { zip64: true, dataDescriptor: true }],
])('reads a %s zip', async (_, options) => {
  const writer = new ZipWriter(new Uint8ArrayWriter(), options);
  await writer.add('a.ts', new TextReader(TEXT));
  expect(await unpack(await writer.close())).toEqual([{ path: 'a.ts', text: TEXT }]);
});

test('decodes the unmarked UTF-8 of macOS, and the code page and backslashes of Windows', async () => {
  const zip = zipOf([
    { name: 'Öz/a.ts', flags: 0 },
    { name: '?z\\b.ts', flags: 0 },
  ]);
  zip[zip.indexOf('?z')] = zip[zip.lastIndexOf('?z')] = 0x99;
  expect(await unpack(zip)).toEqual([
    { path: 'Öz/a.ts', text: '' },
    { path: 'Öz/b.ts', text: '' },
  ]);
});

test.each([0, 6] as const)('no changed byte alters or hides a text unnoticed, at level %i', async (level) => {
  const zip = zipSync({ a: Buffer.from(TEXT) }, { level, mtime: '2026-01-01' });
  for (const [at, byte] of zip.entries()) {
    const found = await unpack(zip.with(at, byte ^ 1));
    if (typeof found !== 'string') expect([TEXT, null], `byte ${at}`).toContain(found[0]?.text);
  }
});

test('reads an intact file after a damaged one whose declared data overlaps it', async () => {
  const zip = zipOf([
    { name: 'a', text: TEXT, declaredSize: 1 },
    { name: 'b', text: TEXT },
  ]);
  const packedSizeAt = zip.indexOf('PK\x01\x02') + 20;
  zip.writeUInt32LE(zip.readUInt32LE(packedSizeAt) + 8, packedSizeAt);
  expect(await unpack(zip)).toEqual([
    { path: 'a', text: null },
    { path: 'b', text: TEXT },
  ]);
});

test('refuses a zip that counts too few entries', async () => {
  const zip = zipOf([{ name: 'a' }, { name: 'b' }]);
  zip.writeUInt16LE(1, zip.indexOf('PK\x05\x06') + 10);
  expect(await unpack(zip)).toBe('damaged');
});

test('does not mistake a truncated zip for the zip inside it', async () => {
  const zip = zipSync({ 'old.zip': zipOf([{ name: 'a' }]) }, { level: 0 });
  expect(await unpack(zip.subarray(0, -30))).toBe('damaged');
});

test('lists a large zip without reading its files', async () => {
  const source = sourceOf(zipSync({ video: new Uint8Array(2_000_000) }, { level: 0 }));
  let bytesRead = 0;
  const read: ZipSource['read'] = (offset, length) => {
    bytesRead += length;
    return source.read(offset, length);
  };
  expect(await readZip({ ...source, read })).toMatchObject([{ size: 2_000_000 }]);
  expect(bytesRead).toBeLessThan(200_000);
});

test('refuses more entries than the limit', async () => {
  const source = sourceOf(zipOf([{ name: 'a' }, { name: 'b' }]));
  expect(await readZip(source, 2)).toHaveLength(2);
  expect(await readZip(source, 1)).toBe('too-many-entries');
});

test('refuses a directory of more than 32 MiB', async () => {
  const [size, end] = [33 * 1024 ** 2, zipOf([])];
  end.writeUInt16LE(1, 10);
  end.writeUInt32LE(size, 12);
  expect(await unpack(Buffer.concat([Buffer.from('PK\x01\x02'), Buffer.alloc(size - 4), end]))).toBe(
    'too-many-entries',
  );
});
