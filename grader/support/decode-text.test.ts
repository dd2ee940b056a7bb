import { expect, test } from 'vitest';
import { decodeText } from './decode-text.ts';

test('decodes UTF-8, UTF-16 and a fallback encoding', () => {
  const text = 'const ä = "✓";\r\n';
  const littleEndian = Buffer.from(`\uFEFF${text}`, 'utf16le');
  for (const bytes of [
    Buffer.from(text),
    Buffer.from(`\uFEFF${text}`),
    littleEndian,
    Buffer.from(littleEndian).swap16(),
  ])
    expect(decodeText(bytes)).toBe(text);
  expect(decodeText(Buffer.from('Öz', 'latin1'), 'windows-1252')).toBe('Öz');
});
