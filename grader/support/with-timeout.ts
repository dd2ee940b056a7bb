import { createContext, Script } from 'node:vm';

// `vm` serves only to interrupt a synchronous call.
const context = createContext();
const script = new Script('work()');

/** Throws if a synchronous call takes too long. */
export function withTimeout<T>(timeoutMs: number, work: () => T): T {
  context['work'] = work;
  return script.runInContext(context, { timeout: timeoutMs }) as T;
}
