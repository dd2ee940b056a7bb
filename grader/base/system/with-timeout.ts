import { createContext, Script } from 'node:vm';

// `vm` serves only to interrupt a synchronous call.
const context = createContext();
const script = new Script('work()');

/**
 * Throws if a synchronous call takes too long. If a busy machine gave it less than half of `timeoutMs` in CPU time, the
 * call is repeated with a longer limit.
 */
export function withTimeout<T>(timeoutMs: number, work: () => T): T {
  context['work'] = work;
  for (let timeout = timeoutMs; ; timeout *= 2) {
    const before = process.cpuUsage();
    try {
      return script.runInContext(context, { timeout }) as T;
    } catch (error) {
      const { user, system } = process.cpuUsage(before);
      const isTimeout = (error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
      if (!isTimeout || (user + system) / 1000 >= timeoutMs / 2) throw error;
    }
  }
}
