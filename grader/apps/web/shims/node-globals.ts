/** Browser shims for the Node.js globals that the simulator uses. Import this module before the simulator. */

import { createSetImmediate, isSentinelRejection } from './set-immediate.ts';

type Listener = (error: unknown, promise: Promise<unknown>) => void;

const process = {
  env: {},
  nextTick: (task: (...args: unknown[]) => void, ...args: unknown[]): void => queueMicrotask(() => task(...args)),
  listeners: (): readonly Listener[] => [],
  removeAllListeners: (): void => undefined,
  on: (_event: 'unhandledRejection', listener: Listener): void =>
    self.addEventListener('unhandledrejection', (event) => {
      if (isSentinelRejection(event)) return;
      event.preventDefault();
      listener(event.reason, event.promise);
    }),
};

Object.assign(globalThis, { process, setImmediate: createSetImmediate() });
