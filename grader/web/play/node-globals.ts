/** What the engine takes from Node.js, as far as a browser has the like. It must be there before the engine is loaded. */

type Listener = (error: unknown, promise: Promise<unknown>) => void;

const process = {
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

/** In the turn after the next: rejections that nobody handles are told in between. */
const setImmediate = (work: () => void): void => nextTurn(() => nextTurn(work));

Object.assign(globalThis, { process, setImmediate });

export {};
