type Schedule = (work: () => void) => void;

/** The reason of the rejections that only schedule work. */
const SENTINEL = {};

export function isSentinelRejection({ reason }: PromiseRejectionEvent): boolean {
  return reason === SENTINEL;
}

/**
 * Returns a function that runs `work` after all microtasks, and after the browser has reported their unhandled
 * rejections. Every step of a node waits for it, so each engine gets the fastest way that keeps this order.
 */
export function createSetImmediate(): Schedule {
  // Chromium reports rejections in a task of normal priority. Firefox would run a background task before that.
  if ('userAgentData' in navigator && 'scheduler' in globalThis)
    return (work) => void scheduler.postTask(work, { priority: 'background' });
  // WebKit sends a channel's messages through another process, which is dozens of times slower than a rejection.
  const schedule = navigator.userAgent.includes('Firefox/') ? scheduleByMessage() : scheduleByRejection();
  // The first turn is queued before the microtasks have run, and so before the report of their rejections.
  return (work) => schedule(() => schedule(work));
}

function scheduleByMessage(): Schedule {
  const { port1, port2 } = new MessageChannel();
  const waiting: (() => void)[] = [];
  port1.onmessage = (): void => waiting.shift()?.();
  return (work) => {
    waiting.push(work);
    port2.postMessage(null);
  };
}

function scheduleByRejection(): Schedule {
  const waiting: (() => void)[] = [];
  self.addEventListener('unhandledrejection', (event) => {
    if (!isSentinelRejection(event)) return;
    event.preventDefault();
    waiting.shift()?.();
  });
  return (work) => {
    waiting.push(work);
    // oxlint-disable-next-line prefer-promise-reject-errors -- it is recognised by identity, and needs no stack trace
    void Promise.reject(SENTINEL);
  };
}
