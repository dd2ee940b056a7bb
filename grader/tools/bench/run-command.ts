import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { MemoryWatch } from './memory.ts';

export interface Cost {
  readonly ms: number;
  /** The peak of all processes together. */
  readonly mb: number;
}

export interface Command {
  readonly args: readonly string[];
  /** Any other exit code is an error. */
  readonly exitCode: number;
  /**
   * For a command that keeps running: its first useful output, which ends the timing. The command is then stopped by
   * the end of its input, or by Ctrl-C if it has none.
   */
  readonly until?: RegExp;
  readonly input?: string;
}

/** Ends a command that never prints what `until` expects, or that doesn't stop. */
const UNTIL_MS_MAX = 120_000;
const SURVIVAL_MS_MAX = 10_000;
const SURVIVAL_POLL_MS = 20;
const SHOWN_OUTPUT_LENGTH = 2000;

/** With these variables, the grader finds no display on any system, and so opens no browser. */
const WITHOUT_DISPLAY = { DISPLAY: '', WAYLAND_DISPLAY: '', WSL_DISTRO_NAME: '', SSH_CONNECTION: 'none' };

/** Runs a Node.js script in `cwd`. Throws unless it ends as the command says, and leaves no process behind. */
export async function runCommand(cwd: string, script: string, command: Command): Promise<Cost> {
  const { args, exitCode, until, input } = command;
  const beganAt = performance.now();
  const child = spawn(process.execPath, [script, ...args], {
    cwd,
    env: { ...process.env, ...WITHOUT_DISPLAY },
    ...(until && { timeout: UNTIL_MS_MAX, killSignal: 'SIGKILL' }),
  });
  // A signal to this process alone would leave the command running.
  const killChild = (): boolean => child.kill('SIGKILL');
  process.once('exit', killChild);
  child.once('close', () => process.off('exit', killChild));
  using memory = new MemoryWatch(child.pid);
  let output = '';
  let usefulAt: number | undefined;
  const onOutput = (text: string): void => {
    output += text;
    if (usefulAt !== undefined || !until?.test(output)) return;
    usefulAt = performance.now();
    if (input === undefined) child.kill('SIGINT');
    else child.stdin.end();
  };
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', onOutput);
  // If the command ends without reading its input, its exit code tells why.
  child.stdin.on('error', () => undefined).write(input ?? '');
  if (!until) child.stdin.end();

  await once(child, 'close');
  const ms = (usefulAt ?? performance.now()) - beganAt;
  const failure = (problem: string): Error =>
    new Error(`\`${[script, ...args].join(' ')}\` ${problem}. Its output ends:\n${output.slice(-SHOWN_OUTPUT_LENGTH)}`);
  if (until && usefulAt === undefined) throw failure(`never printed ${String(until)}`);
  if (child.exitCode !== exitCode)
    throw failure(`ended with ${child.exitCode ?? child.signalCode} instead of ${exitCode}`);
  const survivors = await waitForSurvivors(memory);
  if (survivors.length > 0) throw failure(`left these processes running: ${survivors.join(', ')}`);
  return { ms, mb: memory.peakMb };
}

/** A child process may notice its parent's end only after a moment, and would slow down the next command. */
async function waitForSurvivors(memory: MemoryWatch): Promise<readonly number[]> {
  const deadline = performance.now() + SURVIVAL_MS_MAX;
  while (memory.survivors().length > 0 && performance.now() < deadline) await sleep(SURVIVAL_POLL_MS);
  return memory.survivors();
}
