import type { LocalStore } from './local-store.ts';

const KEY_START = 'grading ';
/** A closing tab releases its lock at once, but its removal of the marker takes a moment to reach other tabs. */
const PROPAGATION_MS = 500;

/**
 * Detects a crash during a grading. A page stores a marker and holds a Web Lock of the same name while it grades, and
 * gives up both when it is left. Only a crash leaves a marker without its lock.
 */
export interface GradingMarkers {
  /** Returns the function to call when the grading ends. */
  readonly mark: (taskId: string) => () => void;
  /** Removes the markers that crashed pages left for a task, and returns their start times in ISO 8601. */
  readonly takeAbandoned: (taskId: string) => Promise<readonly string[]>;
}

export function openGradingMarkers(site: string, local: LocalStore): GradingMarkers {
  // Browsers have locks only on HTTPS and on localhost.
  const locks = navigator.locks as LockManager | undefined;
  const lockName = (key: string): string => `${site} ${key}`;

  const takeIfAbandoned = async (key: string): Promise<readonly string[]> => {
    const isFree = await locks?.request(lockName(key), { ifAvailable: true }, (lock) => lock !== null);
    if (!isFree) return [];
    await new Promise((resolve) => setTimeout(resolve, PROPAGATION_MS));
    const startedAt = local.read(key, (text) => text);
    local.remove(key);
    return startedAt === null ? [] : [startedAt];
  };

  return {
    mark: (taskId) => {
      const key = `${KEY_START}${taskId} ${Math.random().toString(36).slice(2, 10)}`;
      const ended = new AbortController();
      const end = (): void => {
        local.remove(key);
        ended.abort();
      };
      addEventListener('pagehide', end, { signal: ended.signal });
      const hold = async (): Promise<void> => {
        if (ended.signal.aborted) return;
        local.write(key, new Date().toISOString());
        await new Promise((resolve) => ended.signal.addEventListener('abort', resolve));
      };
      // Blocked storage also refuses locks.
      locks?.request(lockName(key), hold).catch(() => undefined);
      return end;
    },
    takeAbandoned: async (taskId) => {
      const keys = local.keys(`${KEY_START}${taskId} `);
      return (await Promise.all(keys.map((key) => takeIfAbandoned(key).catch(() => [])))).flat();
    },
  };
}
