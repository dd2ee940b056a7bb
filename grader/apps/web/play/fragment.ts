/** Compresses text and encodes it as base64url, for use as a URL fragment. */
export async function encodeFragment(text: string): Promise<string> {
  const bytes = await transformBlob(new Blob([text]), new CompressionStream('deflate-raw'));
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}

/** Reverses `encodeFragment`. Returns an empty string for invalid input. */
export async function decodeFragment(text: string): Promise<string> {
  try {
    const bytes = Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) =>
      character.charCodeAt(0),
    );
    return new TextDecoder().decode(await transformBlob(new Blob([bytes]), new DecompressionStream('deflate-raw')));
  } catch {
    return '';
  }
}

async function transformBlob(blob: Blob, stream: CompressionStream | DecompressionStream): Promise<Uint8Array> {
  return new Uint8Array(await new Response(blob.stream().pipeThrough(stream)).arrayBuffer());
}
