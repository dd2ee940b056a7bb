const WIDTH = 16;

/** Formats progress, such as `[####------------] 4 of 13`. */
export function progressBar(done: number, total: number): string {
  const filled = total === 0 ? 0 : Math.min(WIDTH, Math.floor((WIDTH * done) / total));
  return `[${'#'.repeat(filled)}${'-'.repeat(WIDTH - filled)}] ${done} of ${total}`;
}
