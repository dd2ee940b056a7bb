/** Browser shims for the Node.js globals that the simulator uses. Import this module before the simulator. */

type Listener = (error: unknown, promise: Promise<unknown>) => void;

const process = {
  env: {},
  nextTick: (task: (...args: unknown[]) => void, ...args: unknown[]): void => queueMicrotask(() => task(...args)),
  listeners: (): readonly Listener[] => [],
  removeAllListeners: (): void => undefined,
  on: (_event: 'unhandledRejection', listener: Listener): void =>
    self.addEventListener('unhandledrejection', (event) => {
      event.preventDefault();
      listener(event.reason, event.promise);
    }),
};

const { port1, port2 } = new MessageChannel();
const waiting: (() => void)[] = [];
port1.onmessage = (): void => waiting.shift()?.();

function nextTurn(work: () => void): void {
  waiting.push(work);
  port2.postMessage(null);
}

/**
 * Runs `work` after the browser has reported unhandled rejections, which takes a task of normal priority. One background
 * task is several times faster than two messages. Only Chromium is known to keep that order.
 */
const setImmediate =
  'userAgentData' in navigator && 'scheduler' in globalThis
    ? (work: () => void): void => void scheduler.postTask(work, { priority: 'background' })
    : (work: () => void): void => nextTurn(() => nextTurn(work));

Object.assign(globalThis, { process, setImmediate });

export {};
