import { accessSync, constants, realpathSync, existsSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import { platform, requiredEnvironment } from '../../base/system/platform.ts';
import { simulationFlags } from '../../base/system/v8-flags.ts';
import { usageFlags } from './process-usage.ts';
import { adviceWithoutLinux, probeSandbox } from './sandbox-probe.ts';

/** The command that starts the process hosting a submission. Plain data, so it can be passed between processes. */
export interface HostCommand {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Whether the command uses bubblewrap, which reports the sandboxed process's pid on descriptor 4. */
  readonly isSandboxed: boolean;
}

/** A host keeps no traces, so it needs a smaller young generation than the suites do. */
const V8_FLAGS = ['--max-old-space-size=400', ...simulationFlags(16)];
/** The kernel's memory limit for the process, in KiB: a backstop in case the watchdog reacts too late. */
const DATA_KIB = 2 * 1024 ** 2;
/** The only files in the sandbox, apart from those that Node.js needs. */
const NODE_PATH = '/node';
const HOST_PATH = '/host.mjs';
const INFO_FD = '4';
const ISOLATION_FLAGS = [
  ['--unshare-all', '--die-with-parent', '--new-session', '--as-pid-1'],
  ['--hostname', 'holder'],
  // Under root, bubblewrap would pass on root's capabilities.
  ['--cap-drop', 'ALL'],
].flat();

/**
 * A shell script that closes inherited descriptors (those above 9 only in bash), forbids core dumps and file writes,
 * limits descriptors and memory, and clears the environment. The watchdog enforces the limit of one process.
 */
const applyLimitsScript =
  'for path in /proc/self/fd/*; do fd=${path##*/}; case "$fd" in [0-4] | *[!0-9]*) ;; [5-9]) eval "exec $fd>&-";; ' +
  '*) [ -z "$BASH_VERSION" ] || eval "exec $fd>&-";; esac; done; ' +
  `ulimit -c 0; ulimit -f 0; ulimit -n 64; ulimit -d ${DATA_KIB}; exec /usr/bin/env -i TZ=UTC LC_ALL=C "$@"`;

/** Node's permission model denies the network, other files, programs, threads and native addons. */
function permissionFlags(script: string): readonly string[] {
  return ['--permission', `--allow-fs-read=${script}`];
}

/** Returns a command with hardened JavaScript and the permission model, but no limits from the operating system. */
export function unsandboxedHost(file: string): HostCommand {
  // Node.js would need permission to follow symbolic links.
  const script = realpathSync(file);
  // For the thread that reports CPU time and memory.
  const threadFlags = platform.hasProcFs ? [] : ['--allow-worker'];
  return {
    command: process.execPath,
    args: [...V8_FLAGS, ...permissionFlags(script), ...threadFlags, ...usageFlags(), script],
    env: environment(),
    isSandboxed: false,
  };
}

/**
 * Returns a command that runs under bubblewrap: no network, no files but Node.js and the host program, nothing
 * writable, no other visible processes, and killed with its parent. The sandbox is probed first; on failure, `refusal`
 * explains the cause and the fix.
 */
export async function sandboxedHost(file: string): Promise<HostCommand | { readonly refusal: string }> {
  if (!platform.hasNamespaces) return { refusal: `The sandbox needs Linux. ${adviceWithoutLinux(platform.name)}` };
  const bwrap = findProgram('bwrap');
  if (bwrap === null) {
    return {
      refusal:
        'The sandbox needs bubblewrap, and `bwrap` is not installed. Install it (sudo apt-get install bubblewrap, sudo dnf install bubblewrap, sudo pacman -S bubblewrap).',
    };
  }
  const bash = findProgram('bash');
  const command = bash ?? '/bin/sh';
  // Without --norc, bash runs ~/.bashrc if its standard input is a socket, as Node's pipes are.
  const shellArgs = [...(bash === null ? [] : ['--norc']), '-c', applyLimitsScript, 'sh'];
  const { flags, mounted } = buildFileSystem(file);
  const args = [...shellArgs, bwrap, ...ISOLATION_FLAGS, ...flags];
  const problem = await probeSandbox(command, [...args, '--', NODE_PATH], mounted);
  if (problem)
    return {
      refusal: `The sandbox could not start: bubblewrap is installed, but a test run failed (${problem.cause}). ${problem.advice}`,
    };
  return {
    command,
    args: [...args, '--info-fd', INFO_FD, '--', NODE_PATH, ...V8_FLAGS, ...permissionFlags(HOST_PATH), HOST_PATH],
    env: environment(),
    isSandboxed: true,
  };
}

/** Returns bubblewrap's flags for the sandbox's file system, and the paths of the files in it. */
function buildFileSystem(hostFile: string): { readonly flags: readonly string[]; readonly mounted: readonly string[] } {
  const { libraries, builtins } = findNodeFiles();
  const sources = new Map([
    [NODE_PATH, realpathSync(process.execPath)],
    [HOST_PATH, hostFile],
    ...[...libraries, ...builtins].map((file) => [resolve(file), file] as const),
  ]);
  // In the sandbox, the loader has neither its cache nor the executable's original location.
  const libraryFolders = new Set(libraries.map((library) => dirname(resolve(library))));
  const flags = [
    ...[...sources].map(([target, source]) => ['--ro-bind', source, target]),
    ['--setenv', 'LD_LIBRARY_PATH', [...libraryFolders].join(delimiter)],
    ['--remount-ro', '/'],
    ['--chdir', '/'],
  ];
  return { flags: flags.flat(), mounted: [...sources.keys()] };
}

/** A fixed environment, so that the machine's locale and time zone can't affect a verdict. */
function environment(): Record<string, string> {
  return { TZ: 'UTC', LC_ALL: 'C', ...requiredEnvironment() };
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

/** The files that this build of Node.js needs besides its executable. */
export interface NodeFiles {
  readonly libraries: readonly string[];
  /** Built-in modules that distributions such as Debian keep in separate files. */
  readonly builtins: readonly string[];
}

export function findNodeFiles(): NodeFiles {
  const { sharedObjects } = process.report.getReport() as unknown as { readonly sharedObjects: readonly string[] };
  const builtins = JSON.stringify(process.config).match(/(?<="NODE_SHARED_BUILTIN_\w+_PATH=)[^"]+/g) ?? [];
  return {
    libraries: sharedObjects.filter((path) => isAbsolute(path) && !path.endsWith('.node')),
    builtins: builtins.filter((path) => existsSync(path)),
  };
}
