import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

const SAMPLE_MS = 50;
const GRACE_MS = 1000;

/**
 * Detects leaked sandbox processes by sampling this process's descendants. `seen` counts the sandboxed ones; `survivors`
 * stops sampling and lists those still alive after a grace period.
 */
export function watchSandboxes(): {
  readonly survivors: () => Promise<readonly string[]>;
  readonly seen: () => number;
} {
  const seen = new Set<string>();
  const timer = setInterval(() => {
    for (const name of sandboxedDescendants(process.pid)) seen.add(name);
  }, SAMPLE_MS);
  return {
    seen: () => seen.size,
    survivors: async () => {
      clearInterval(timer);
      for (let waited = 0; ; waited += SAMPLE_MS) {
        const survivors = listProcesses().filter(({ name, isDead }) => !isDead && seen.has(name));
        if (survivors.length === 0 || waited >= GRACE_MS) return survivors.map(({ name }) => name);
        await new Promise((resolve) => setTimeout(resolve, SAMPLE_MS));
      }
    },
  };
}

interface ProcessInfo {
  readonly pid: string;
  readonly parent: string;
  /** The pid and the start time, since pids are reused. */
  readonly name: string;
  /** Zombies count as dead. */
  readonly isDead: boolean;
}

/** Returns the descendants of `root` that are in another pid namespace, and so in a sandbox. */
function sandboxedDescendants(root: number): readonly string[] {
  const all = listProcesses();
  const ownNamespace = pidNamespaceOf('self');
  const descendantsOf = (parent: string): readonly ProcessInfo[] =>
    all.filter((one) => one.parent === parent).flatMap((one) => [one, ...descendantsOf(one.pid)]);
  return descendantsOf(String(root))
    .filter(({ pid }) => ![null, ownNamespace].includes(pidNamespaceOf(pid)))
    .map(({ name }) => name);
}

function listProcesses(): readonly ProcessInfo[] {
  if (process.platform !== 'linux') return [];
  return readdirSync('/proc').flatMap((pid): ProcessInfo[] => {
    const fields = /^\d+$/.test(pid) ? statOf(pid) : [];
    const [state = '', parent = ''] = fields;
    return fields.length === 0
      ? []
      : [{ pid, parent, name: `${pid} of ${fields[19] ?? ''}`, isDead: state === 'Z' || state === 'X' }];
  });
}

/** Returns the `stat` fields after the command name, which may contain any character. */
function statOf(pid: string): readonly string[] {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/^.*\)/s, '').trim().split(' ');
  } catch {
    return [];
  }
}

function pidNamespaceOf(pid: string): string | null {
  try {
    return readlinkSync(`/proc/${pid}/ns/pid`);
  } catch {
    return null;
  }
}
