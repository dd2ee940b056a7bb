/** Normalizes case and Unicode form, which some file systems ignore. */
export function fileNameKey(name: string): string {
  return name.normalize('NFC').toLowerCase();
}
