import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { LINE_CHARACTERS_MAX, readLines } from './read-lines.ts';

async function read(chunks: readonly (string | Buffer)[]) {
  const stream = new PassThrough();
  const lines: string[] = [];
  let floods = 0;
  const ended = new Promise<void>((resolve) =>
    readLines(stream, { onLine: (line) => lines.push(line), onFlood: () => floods++, onEnd: resolve }),
  );
  for (const chunk of chunks) stream.write(chunk);
  stream.end();
  await ended;
  return { lines, floods };
}

test('reassembles lines across chunks, including an unterminated last line', async () => {
  const multiByte = Buffer.from('ä');
  expect(
    await read(['on', 'e\ntw', Buffer.from('o'), multiByte.subarray(0, 1), multiByte.subarray(1), '\n\n \nthree']),
  ).toEqual({
    lines: ['one', 'twoä', 'three'],
    floods: 0,
  });
});

test('skips an overlong line and reads the next', async () => {
  const half = 'x'.repeat(LINE_CHARACTERS_MAX / 2 + 1);
  expect(await read([half, half, half, 'y\nnext\n'])).toEqual({ lines: ['next'], floods: 1 });
});
