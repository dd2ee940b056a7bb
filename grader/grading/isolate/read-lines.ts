import type { Readable } from 'node:stream';

/** The maximum line length, far above that of any legitimate message. */
export const LINE_CHARACTERS_MAX = 32 * 1024 * 1024;

export interface LineListener {
  readonly onLine: (line: string) => void;
  /** Called when a line exceeds the limit. That line is discarded. */
  readonly onFlood?: () => void;
  readonly onEnd?: () => void;
}

/** Splits a stream into lines, buffering at most one. Blank lines are skipped. */
export function readLines(stream: Readable, { onLine, onFlood, onEnd }: LineListener): void {
  let pieces: string[] = [];
  let length = 0;
  let isTooLong = false;
  const append = (piece: string): void => {
    if (isTooLong) return;
    pieces.push(piece);
    length += piece.length;
    if (length <= LINE_CHARACTERS_MAX) return;
    isTooLong = true;
    pieces = [];
    onFlood?.();
  };
  const endLine = (): void => {
    const line = pieces.join('');
    pieces = [];
    length = 0;
    if (!isTooLong && line.trim() !== '') onLine(line);
    isTooLong = false;
  };
  stream.setEncoding('utf8');
  stream.on('data', (chunk: string) => {
    const [first = '', ...others] = chunk.split('\n');
    append(first);
    for (const piece of others) {
      endLine();
      append(piece);
    }
  });
  stream.on('end', () => {
    endLine();
    onEnd?.();
  });
  stream.on('error', () => onEnd?.());
}
