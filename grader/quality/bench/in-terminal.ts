import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { processTreeMb } from './measure-command.ts';

const POLL_MS = 200;

export interface TerminalCommand {
  /** Resolves to the time at which output that follows this call matches. Rejects if the command ends first. */
  readonly timeOf: (pattern: RegExp) => Promise<number>;
  readonly type: (keys: string) => void;
  /** The time at which the command ended, and the peak memory of its processes. */
  readonly ended: Promise<{ readonly atMs: number; readonly mb: number }>;
}

/** Starts `grade` in a pseudo-terminal, using util-linux's `script`. */
export function startInTerminal(root: string, args: string): TerminalCommand {
  const command = `stty cols 80 rows 60; exec "$NODE" grader/bin/grade.js ${args}`;
  const env = { ...process.env, NODE: process.execPath, NO_COLOR: '1', TERM: 'xterm' };
  const child = spawn('script', ['-qfc', command, '/dev/null'], { cwd: root, env });
  child.stdout.setEncoding('utf8').resume();
  let mb = 0;
  const poll = setInterval(() => (mb = Math.max(mb, processTreeMb(child.pid ?? 0))), POLL_MS);
  return {
    type: (keys) => void child.stdin.write(keys),
    ended: once(child, 'close')
      .then(() => ({ atMs: performance.now(), mb }))
      .finally(() => clearInterval(poll)),
    timeOf: (pattern) =>
      new Promise((resolve, reject) => {
        let output = '';
        child.stdout.on('data', (chunk: string) => {
          output += chunk;
          if (pattern.test(output)) resolve(performance.now());
        });
        child.once('close', () => reject(new Error(`grade ${args} never printed ${pattern}:\n${output}`)));
      }),
  };
}
