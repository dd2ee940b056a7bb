/** Returns a rounded percentage, which is 0 if the whole is. */
export function percentOf(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.round((100 * part) / whole);
}
