/** Quotes a path for bash, zsh and fish, if it needs quotes. */
export function shellQuote(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
}

/** Shorter words, such as "a" or "with", don't tell a reader what the query selects. */
const LENGTH_MIN = 5;

/**
 * Returns the shortest run of a name's words that `isUnique` accepts, or else the whole name. The run has no character
 * that a shell interprets between double quotes.
 */
export function shortestQuery(name: string, isUnique: (query: string) => boolean): string {
  const words = [...name.matchAll(/\w[\w'-]*/g)];
  const runs = words.flatMap((first, i) =>
    words.slice(i).map((last) => name.slice(first.index, last.index + last[0].length)),
  );
  return (
    runs
      .filter((run) => run.length >= LENGTH_MIN && !/["$`\\!%“”]/.test(run))
      .sort((a, b) => a.length - b.length)
      .find(isUnique) ?? name
  );
}
