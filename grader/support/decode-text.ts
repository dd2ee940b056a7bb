/** Decodes UTF-8, or UTF-16 with a byte order mark. Anything else is decoded as `fallback`. */
export function decodeText(bytes: Uint8Array, fallback = 'utf-8'): string {
  const [first, second] = bytes;
  const encoding =
    first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: encoding === 'utf-8' && fallback !== encoding }).decode(bytes);
  } catch {
    return new TextDecoder(fallback).decode(bytes);
  }
}
