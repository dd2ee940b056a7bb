import { spawn } from 'node:child_process';
import { platform } from '../../../base/system/platform.ts';

/** Tracks process groups from `+id` and `-id` lines on stdin, and kills them when stdin closes. */
const SCRIPT = `
const groups = new Set();
let rest = '';
process.stdin.setEncoding('utf8');
process.stdin.on('data', (chunk) => {
  const lines = (rest + chunk).split('\\n');
  rest = lines.pop();
  for (const line of lines) line[0] === '+' ? groups.add(Number(line.slice(1))) : groups.delete(Number(line.slice(1)));
});
process.stdin.on('close', () => {
  for (const group of groups) try { process.kill(-group, 'SIGKILL'); } catch {}
});
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
`;

export interface Guardian {
  /** Registers a process group to be killed when this process ends, for any reason. */
  readonly guard: (group: number) => void;
  readonly release: (group: number) => void;
  /** Kills the groups that are still registered and stops the guardian. */
  readonly end: () => void;
}

/** Starts a watchdog process that kills leftover nodes when this process ends, even by SIGKILL. */
export function startGuardian(): Guardian {
  // Without process groups, the system itself ends the nodes: see `processTreeOptions`.
  if (!platform.hasProcessGroups) return { guard: () => undefined, release: () => undefined, end: () => undefined };
  const child = spawn(process.execPath, ['--eval', SCRIPT], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: childEnvironment(),
  });
  child.on('error', () => undefined);
  child.stdin.on('error', () => undefined);
  child.unref();
  return {
    guard: (group) => child.stdin.write(`+${group}\n`),
    release: (group) => child.stdin.write(`-${group}\n`),
    end: () => child.stdin.end(),
  };
}

/** The environment for child processes. Omits `NODE_OPTIONS`, which is only meant for this process. */
export function childEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => name !== 'NODE_OPTIONS'));
}
