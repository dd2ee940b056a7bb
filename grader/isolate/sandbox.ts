import { execFile } from 'node:child_process';
import { accessSync, constants, realpathSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { promisify } from 'node:util';

/** The command that starts the process hosting a submission. Plain data, so it can be passed between processes. */
export interface HostCommand {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Whether the command uses bubblewrap, which reports the sandboxed process's pid on descriptor 4. */
  readonly isFenced: boolean;
}

const HEAP_MB = 400;
/** The kernel's memory limit for the process, in KiB: a backstop in case the watchdog reacts too late. */
const DATA_KIB = 2 * 1024 ** 2;
const PROBE_MS_MAX = 20_000;
/** The only files in the sandbox, apart from the shared libraries that Node.js needs. */
const NODE_PATH = '/node';
const HOST_PATH = '/host.mjs';
const INFO_FD = '4';

/**
 * A shell script that closes inherited descriptors (those above 9 only in bash), forbids core dumps and file writes,
 * limits descriptors and memory, and clears the environment. The watchdog enforces the limit of one process.
 */
const applyLimitsScript =
  'for path in /proc/self/fd/*; do fd=${path##*/}; case "$fd" in [0-4] | *[!0-9]*) ;; [5-9]) eval "exec $fd>&-";; ' +
  '*) [ -z "$BASH_VERSION" ] || eval "exec $fd>&-";; esac; done; ' +
  `ulimit -c 0; ulimit -f 0; ulimit -n 64; ulimit -d ${DATA_KIB}; exec /usr/bin/env -i TZ=UTC LC_ALL=C "$@"`;

/** Returns a command without a sandbox. JavaScript is still hardened, but the operating system restricts nothing. */
export function unsandboxedHost(file: string): HostCommand {
  return {
    command: process.execPath,
    args: [`--max-old-space-size=${HEAP_MB}`, file],
    env: environment(),
    isFenced: false,
  };
}

/**
 * Returns a command that runs under bubblewrap: no network, no files but Node.js and the host program, nothing
 * writable, no other visible processes, and killed with its parent. The sandbox is probed first; on failure, `refusal`
 * explains the cause and the fix.
 */
export async function sandboxedHost(file: string): Promise<HostCommand | { readonly refusal: string }> {
  if (process.platform !== 'linux')
    return { refusal: 'The sandbox needs Linux and bubblewrap. Run the grader on Linux.' };
  const bwrap = findProgram('bwrap');
  if (bwrap === null) {
    return {
      refusal:
        'The sandbox needs bubblewrap, and `bwrap` is not installed. Install it (apt-get install bubblewrap, dnf install bubblewrap, pacman -S bubblewrap).',
    };
  }
  const sandbox = buildSandboxCommand(bwrap, file);
  const problem = await probe(sandbox);
  if (problem === null)
    return { ...sandbox, args: [...sandbox.args, NODE_PATH, `--max-old-space-size=${HEAP_MB}`, HOST_PATH] };
  return {
    refusal:
      `The sandbox could not start: bubblewrap is installed, but a test run failed (${problem}). ` +
      'The usual cause is that user namespaces are disabled. Enable them (on Ubuntu 24.04, `sysctl kernel.apparmor_restrict_unprivileged_userns=0`; ' +
      'in a container, start it with --security-opt seccomp=unconfined).',
  };
}

function buildSandboxCommand(bwrap: string, file: string): HostCommand {
  const bind = (from: string, to = from): string[] => ['--ro-bind', from, to];
  const isolationFlags = [
    '--unshare-all',
    '--die-with-parent',
    '--new-session',
    '--as-pid-1',
    '--hostname',
    'holder',
    '--info-fd',
    INFO_FD,
  ];
  const files = [
    ...bind(realpathSync(process.execPath), NODE_PATH),
    ...bind(file, HOST_PATH),
    ...sharedLibraries().flatMap((library) => bind(library)),
  ];
  return {
    command: findProgram('bash') ?? '/bin/sh',
    args: [
      '-c',
      applyLimitsScript,
      'sh',
      bwrap,
      ...isolationFlags,
      ...files,
      '--remount-ro',
      '/',
      '--chdir',
      '/',
      '--',
    ],
    env: environment(),
    isFenced: true,
  };
}

/** Returns the libraries loaded by this Node.js process, which the sandboxed one needs too. */
function sharedLibraries(): readonly string[] {
  const { sharedObjects } = process.report.getReport() as unknown as { readonly sharedObjects: readonly string[] };
  return sharedObjects.filter((path) => isAbsolute(path) && !path.endsWith('.node'));
}

/** Runs a script in the sandbox to verify its isolation. Returns the problem, or null if there is none. */
async function probe({ command, args, env }: HostCommand): Promise<string | null> {
  const script =
    "console.log(JSON.stringify([require('fs').readdirSync('/'), require('os').networkInterfaces(), process.pid, process.env]))";
  const withoutInfo = args.filter((arg, i) => arg !== '--info-fd' && args[i - 1] !== '--info-fd');
  try {
    const { stdout } = await promisify(execFile)(command, [...withoutInfo, NODE_PATH, '-e', script], {
      env,
      cwd: '/',
      timeout: PROBE_MS_MAX,
      killSignal: 'SIGKILL',
    });
    const [files, interfaces, pid, variables] = JSON.parse(stdout) as [
      string[],
      Record<string, unknown[]>,
      number,
      Record<string, string>,
    ];
    if (
      !files.every(
        (name) => ['node', 'host.mjs', 'lib', 'lib64', 'usr', 'opt', 'nix'].includes(name) || name.startsWith('lib'),
      )
    )
      return `host files are visible in the sandbox: ${files.join(', ')}`;
    if (Object.keys(interfaces).some((name) => name !== 'lo')) return 'the network is visible in the sandbox';
    if (pid !== 1) return 'other processes are visible in the sandbox';
    if (Object.keys(variables).some((name) => !['TZ', 'LC_ALL', 'PWD'].includes(name)))
      return 'environment variables are visible in the sandbox';
    return null;
  } catch (error) {
    const { stderr = '', message } = error as Error & { readonly stderr?: string };
    return (stderr.trim().split('\n')[0] || message.split('\n')[0]) ?? 'no reason was given';
  }
}

/** A fixed environment, so that the machine's locale and time zone can't affect a verdict. */
function environment(): Record<string, string> {
  const { SystemRoot } = process.env;
  // Windows needs SystemRoot to start a program.
  return { TZ: 'UTC', LC_ALL: 'C', ...(SystemRoot !== undefined && { SystemRoot }) };
}

function findProgram(name: string): string | null {
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => isAbsolute(folder));
  return folders.map((folder) => join(folder, name)).find(isExecutable) ?? null;
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
