import { blobUrlOf } from '../../play/script-url.ts';

/** What one unit of work counts for. It takes about 85 ms on a slow server core. */
const UNIT_MS = 100;

/** Copies and serialises small objects, as a simulation does, and posts a message after each unit. */
const SCRIPT = `
let log = Array.from({ length: 50 }, (_, index) => ({ index, term: 1, command: 'x' + index }));
for (;;) {
  for (let i = 0; i < 1000; i++) log = JSON.parse(JSON.stringify(log.map((entry) => ({ ...entry, term: i }))));
  postMessage(null);
}`;

let scriptUrl: string | undefined;

export interface WorkClock {
  readonly elapsedMs: () => number;
  readonly stop: () => void;
}

/**
 * Estimates another worker's CPU time, which browsers don't reveal, by counting the work that a new worker gets done.
 * A slow or busy device slows both down alike. The clock occupies a core until it is stopped.
 */
export function startWorkClock(): WorkClock {
  const worker = new Worker((scriptUrl ??= blobUrlOf(SCRIPT)));
  let elapsedMs = 0;
  worker.onmessage = () => (elapsedMs += UNIT_MS);
  // Without the worker, only the caller's other limits apply.
  worker.onerror = () => (elapsedMs = Infinity);
  return { elapsedMs: () => elapsedMs, stop: () => worker.terminate() };
}
