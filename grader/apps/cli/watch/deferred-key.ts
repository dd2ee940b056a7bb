import type { RunStatusLine } from '../terminal/run-status.ts';
import type { WatchContext } from './watch-context.ts';

/** What the keys that wait for the end of a grading will show. */
const DEFERRED_KEYS: ReadonlyMap<string, string> = new Map([
  ['h', 'the hint'],
  ['l', 'the list'],
  ['g', 'the choice of a task'],
  ['m', 'the next page'],
  ['c', 'the check of all tasks'],
  ['d', 'the command to debug'],
  ['p', 'the playable run'],
  ['i', 'the interview'],
  ['s', 'the choice of a design'],
]);

/** Holds the last key that was pressed during a grading. Earlier ones are dropped, since its output would replace theirs. */
export interface DeferredKey {
  /** Takes the waiting keys from the inbox, and acknowledges the held one in the status line. */
  readonly collect: (status: RunStatusLine) => void;
  /** Returns the key to the inbox. Call it once a grading is complete, so that a key waits if a save interrupts one. */
  readonly release: () => void;
}

export function createDeferredKey(inbox: WatchContext['inbox']): DeferredKey {
  let held: string | undefined;
  return {
    collect: (status) => {
      const last = inbox.drop((event) => event.kind === 'key' && DEFERRED_KEYS.has(event.key)).at(-1);
      if (last?.kind === 'key') held = last.key;
      if (held !== undefined) status.setNotice(`Key ${held}: ${DEFERRED_KEYS.get(held)} follows this grading.`);
    },
    release: () => {
      if (held !== undefined) inbox.put({ kind: 'key', key: held });
      held = undefined;
    },
  };
}
