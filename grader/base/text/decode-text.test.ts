import { expect, test } from 'vitest';
import { decodeText } from './decode-text.ts';

const text = 'const ä = "✓";\r\n';

test.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${text}`)],
  ['little-endian UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('decodes %s', (_, bytes) => {
  expect(decodeText(bytes)).toBe(text);
});

test('a comment in Windows-1252 leaves the code intact', () => {
  expect(decodeText(Buffer.concat([Buffer.from('// Zoë\n', 'latin1'), Buffer.from(text)]))).toBe(
    `// Zo\uFFFD\n${text}`,
  );
});
