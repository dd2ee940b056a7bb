/** Normalizes case and Unicode form, which some file systems ignore. */
export function fileNameKey(name: string): string {
  return name.normalize('NFC').toLowerCase();
}

/** Whether an entry's name is a submission's id, perhaps with an addition, as in `ada.rar`, `ada (1)` and `ada2`. */
export function extendsName(name: string, id: string): boolean {
  const [whole, start] = [fileNameKey(name), fileNameKey(id)];
  const boundary = whole.slice(start.length - 1, start.length + 1);
  return whole.startsWith(start) && !/^(?:.\p{L}|\p{N}\p{N})/u.test(boundary);
}
