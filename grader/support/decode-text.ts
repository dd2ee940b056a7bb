/** Text of a file as editors, shells and spreadsheets save it: UTF-8, or UTF-16 with the mark that says so. Where it is neither, `otherwise` names the encoding. */
export function decodeText(bytes: Uint8Array, otherwise = 'utf-8'): string {
  const [first, second] = bytes;
  const encoding =
    first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: encoding === 'utf-8' && otherwise !== encoding }).decode(bytes);
  } catch {
    return new TextDecoder(otherwise).decode(bytes);
  }
}
