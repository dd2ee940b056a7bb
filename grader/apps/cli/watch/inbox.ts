/** An event queue with a single consumer: only one `take` or `runUntil` may be pending at a time. */
export interface Inbox<T> {
  readonly put: (item: T) => void;
  /** Removes and returns the first matching item, waiting for one if necessary. */
  readonly take: <S extends T>(matches: (item: T) => item is S) => Promise<S>;
  /** Removes and returns the matching items. */
  readonly drop: (matches: (item: T) => boolean) => readonly T[];
  /** Runs `work` and aborts its signal as soon as the queue has an urgent item. `onItem` sees each new item. All stay queued, unless it drops them. */
  readonly runUntil: <R>(
    isUrgent: (item: T) => boolean,
    work: (signal: AbortSignal) => Promise<R>,
    onItem?: (item: T) => void,
  ) => Promise<R>;
}

export function createInbox<T>(): Inbox<T> {
  const queue: T[] = [];
  let onPut: (item?: T) => void = () => undefined;
  return {
    put: (item) => {
      queue.push(item);
      onPut(item);
    },
    take: (matches) =>
      new Promise((resolve) => {
        onPut = (): void => {
          const item = queue.find(matches);
          if (item === undefined) return;
          onPut = () => undefined;
          queue.splice(queue.indexOf(item), 1);
          resolve(item);
        };
        onPut();
      }),
    drop: (matches) => {
      const dropped = queue.filter(matches);
      queue.splice(0, queue.length, ...queue.filter((item) => !matches(item)));
      return dropped;
    },
    runUntil: async (isUrgent, work, onItem) => {
      const abort = new AbortController();
      onPut = (item): void => {
        if (item !== undefined) onItem?.(item);
        if (queue.some(isUrgent)) abort.abort();
      };
      onPut();
      try {
        return await work(abort.signal);
      } finally {
        onPut = () => undefined;
      }
    },
  };
}
