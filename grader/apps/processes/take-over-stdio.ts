import { Console } from 'node:console';

export interface Stdio {
  /** Writes a line to the real standard output. */
  readonly writeLine: (line: string) => void;
  /** Writes a line to standard error. */
  readonly log: (line: string) => void;
}

/**
 * Reserves standard output for the protocol by redirecting `console` and `process.stdout.write` to standard error.
 * Calls `onReaderGone` if either stream fails, as when its reader exits.
 */
export function takeOverStdio(onReaderGone: () => void): Stdio {
  const { stdout, stderr } = process;
  const write = stdout.write.bind(stdout);
  for (const stream of [stdout, stderr]) {
    stream.removeAllListeners('error');
    stream.on('error', onReaderGone);
  }
  stdout.write = stderr.write.bind(stderr);
  globalThis.console = new Console(stderr, stderr);
  return {
    writeLine: (line) => {
      write(`${line}\n`);
    },
    log: (line) => {
      stderr.write(`${line}\n`);
    },
  };
}
