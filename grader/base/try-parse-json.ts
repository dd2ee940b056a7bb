/** Returns undefined if the text is not JSON. */
export function tryParseJson(text = ''): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
