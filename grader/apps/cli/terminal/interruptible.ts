import { exitCodes } from '../../../grading/results/exit-code.ts';

/** The signals that request a graceful shutdown. */
export const shutdownSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs `work` with an AbortSignal that fires on the first shutdown signal, so that it can return partial results. A
 * second signal exits immediately.
 */
export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const interrupt = new AbortController();
  const onSignal = (): void => {
    // Child processes exit together with this one.
    if (interrupt.signal.aborted) process.exit(exitCodes.interrupted);
    interrupt.abort();
  };
  for (const signal of shutdownSignals) process.on(signal, onSignal);
  try {
    return await work(interrupt.signal);
  } finally {
    for (const signal of shutdownSignals) process.off(signal, onSignal);
  }
}
