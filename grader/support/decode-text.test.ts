import { expect, test } from 'vitest';
import { decodeText } from './decode-text.ts';

test('a text is the same in whichever encoding an editor has saved it', () => {
  const text = 'const ä = "✓";\r\n';
  const little = Buffer.from(`\uFEFF${text}`, 'utf16le');
  for (const bytes of [Buffer.from(text), Buffer.from(`\uFEFF${text}`), little, Buffer.from(little).swap16()])
    expect(decodeText(bytes)).toBe(text);
  expect(decodeText(Buffer.from('Öz', 'latin1'), 'windows-1252')).toBe('Öz');
});
