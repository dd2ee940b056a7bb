import { execFile, type ExecException } from 'node:child_process';
import { dirname } from 'node:path';
import { promisify } from 'node:util';

const PROBE_MS_MAX = 60_000;
const EXCERPT_LENGTH = 400;
const ALLOWED_VARIABLES = ['TZ', 'LC_ALL', 'PWD', 'LD_LIBRARY_PATH'];

const MANUAL = 'grader/docs/PLATFORMS.md';
const NAMESPACE_ERROR = /namespace|[ug]id map|make \/ slave|RTM_NEW|pivot_root|Operation not permitted/;
const NAMESPACE_ADVICE =
  'The usual cause is that user namespaces are restricted. On Ubuntu 24.04 and later, run ' +
  '`sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0` on the host. That lifts the restriction for the whole ' +
  'machine until it restarts. A container needs --security-opt seccomp=unconfined --security-opt apparmor=unconfined. ' +
  `See "If the sandbox doesn't start" in ${MANUAL}.`;
const NODE_ADVICE = 'This build of Node.js does not run in the sandbox. Try the one from nodejs.org.';
const BWRAP_ADVICE =
  'Check that `bwrap` on your PATH is a current bubblewrap and can read the files of Node.js and the workbook.';

/** Prints what a process can see. Its arguments are the folders to list. */
const SCRIPT = `
const list = (folder) => fs.readdirSync(folder).map((name) => path.join(folder, name));
console.log(JSON.stringify([process.argv.slice(1).flatMap(list), os.networkInterfaces(), process.pid, process.env]));`;

type Observation = readonly [files: readonly string[], interfaces: object, pid: number, variables: object];

export interface SandboxProblem {
  readonly cause: string;
  readonly advice: string;
}

/** Says how to get the sandbox on a system other than Linux. */
export function adviceWithoutLinux(system: NodeJS.Platform): string {
  if (system === 'win32')
    return `On Windows, grade in WSL 2: see "Grading in WSL" in ${MANUAL}, which also covers Docker and Podman.`;
  return `On ${system === 'darwin' ? 'macOS' : 'this system'}, grade with Docker or Podman: see "Grading in a container" in ${MANUAL}.`;
}

/** Runs a command that starts Node.js in a sandbox, and verifies that it sees nothing but the `mounted` files. Throws on a timeout. */
export async function probeSandbox(
  command: string,
  args: readonly string[],
  mounted: readonly string[],
): Promise<SandboxProblem | null> {
  const folders = new Set(mounted.flatMap(ancestorsOf));
  let output: string;
  try {
    const options = { env: {}, cwd: '/', timeout: PROBE_MS_MAX, killSignal: 'SIGKILL' } as const;
    output = (await promisify(execFile)(command, [...args, '-e', SCRIPT, ...folders], options)).stdout;
  } catch (error) {
    return explainFailure(error as ExecException);
  }
  try {
    const leak = findLeak(JSON.parse(output) as Observation, new Set([...folders, ...mounted]));
    return leak === null ? null : { cause: leak, advice: BWRAP_ADVICE };
  } catch {
    return { cause: `unexpected output: "${excerpt(output)}"`, advice: BWRAP_ADVICE };
  }
}

function findLeak([files, interfaces, pid, variables]: Observation, allowed: ReadonlySet<string>): string | null {
  const others = files.filter((file) => !allowed.has(file));
  if (others.length > 0) return `host files are visible in the sandbox: ${excerpt(others.join(', '))}`;
  if (Object.keys(interfaces).some((name) => name !== 'lo')) return 'the network is visible in the sandbox';
  if (pid !== 1) return 'other processes are visible in the sandbox';
  if (Object.keys(variables).some((name) => !ALLOWED_VARIABLES.includes(name)))
    return 'environment variables are visible in the sandbox';
  return null;
}

function explainFailure({ stderr: output = '', killed, signal, code }: ExecException): SandboxProblem {
  const stderr = output.toString();
  if (killed)
    throw new Error(
      `The sandbox did not start in ${PROBE_MS_MAX / 1000} seconds. Try again when the machine is less busy.`,
    );
  // An `execvp` error means that the sandbox was ready, and Node.js failed to start.
  const [bwrapError] = /^bwrap: (?!execvp).*/m.exec(stderr) ?? [];
  if (bwrapError !== undefined)
    return { cause: bwrapError, advice: NAMESPACE_ERROR.test(bwrapError) ? NAMESPACE_ADVICE : BWRAP_ADVICE };
  if (stderr.trim() === '') return { cause: `it ended with ${String(signal ?? code)}`, advice: BWRAP_ADVICE };
  return { cause: excerpt(stderr), advice: NODE_ADVICE };
}

function ancestorsOf(path: string): readonly string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...ancestorsOf(parent)];
}

function excerpt(text: string): string {
  return text.trim().replaceAll(/\s+/g, ' ').slice(0, EXCERPT_LENGTH);
}
