import { watch as watchFolder, type FSWatcher } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';

/** A save counts as complete once the file has been unchanged for this long. */
const SETTLE_MS = 20;
/**
 * How many checks a file must stay missing or empty to be reported, since editors briefly remove or truncate it while
 * saving.
 */
const MISSING_CHECKS = 15;
/**
 * Polling interval for changes that send no notification: a replaced folder, a symlink's target or a network file
 * system.
 */
const BACKUP_POLL_MS = 1000;
const POLL_MS = 200;

export interface FileWatch {
  /** Returns why the file is being polled, or null if notifications are in use. */
  readonly whyPolled: () => string | null;
  /** Marks the file's current state as seen, so that earlier saves are not reported. */
  readonly catchUp: () => Promise<void>;
  readonly close: () => void;
}

export interface FileWatchRequest {
  readonly file: string;
  /** Poll even if notifications are available. */
  readonly poll: boolean;
  /** Called when the file was saved or has stayed missing. */
  readonly onSaved: () => void;
  /** Replaces `fs.watch` in tests. */
  readonly watch?: (folder: string, onChange: () => void) => Pick<FSWatcher, 'on' | 'close'>;
}

/** Calls `onSaved` after each completed save of a file. Falls back to polling if file system notifications fail. */
export async function watchFile({ file, poll, onSaved, watch = watchFolder }: FileWatchRequest): Promise<FileWatch> {
  let seen = await readFingerprint(file);
  let whyPolled = poll ? 'because --poll is set' : null;
  let isClosed = false;
  let isChecking = false;
  let isCheckPending = false;

  const settle = async (): Promise<void> => {
    let last = await readFingerprint(file);
    let stableChecks = 0;
    while (!isClosed && last !== seen) {
      await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
      const current = await readFingerprint(file);
      stableChecks = current === last ? stableChecks + 1 : 0;
      last = current;
      if (stableChecks >= (hasContent(current) ? 1 : MISSING_CHECKS)) break;
    }
    if (isClosed || last === seen) return;
    seen = last;
    onSaved();
  };
  const check = async (): Promise<void> => {
    isCheckPending = true;
    if (isChecking) return;
    isChecking = true;
    while (isCheckPending) {
      isCheckPending = false;
      await settle();
    }
    isChecking = false;
  };

  let timer: NodeJS.Timeout;
  const pollEvery = (ms: number): void => {
    clearInterval(timer);
    timer = setInterval(() => void check(), ms);
  };
  timer = setInterval(() => void check(), poll ? POLL_MS : BACKUP_POLL_MS);
  let watcher: Pick<FSWatcher, 'on' | 'close'> | undefined;
  const fallBack = (error: unknown): void => {
    watcher?.close();
    watcher = undefined;
    if (isClosed) return;
    whyPolled = `because the system does not report saves (${(error as NodeJS.ErrnoException).code ?? String(error)})`;
    pollEvery(POLL_MS);
  };
  if (!poll) {
    try {
      // Watch the folder, because a watch on the file is lost when an editor replaces it.
      watcher = watch(dirname(file), () => void check());
      watcher.on('error', fallBack);
    } catch (error) {
      fallBack(error);
    }
  }
  return {
    whyPolled: () => whyPolled,
    catchUp: async () => {
      const current = await readFingerprint(file);
      if (hasContent(current)) seen = current;
    },
    close: () => {
      isClosed = true;
      clearInterval(timer);
      watcher?.close();
    },
  };
}

const MISSING = 'missing';
const EMPTY = 'empty';

function hasContent(fingerprint: string): boolean {
  return fingerprint !== MISSING && fingerprint !== EMPTY;
}

/** Returns a fingerprint of the file's metadata, which changes with each save. */
async function readFingerprint(file: string): Promise<string> {
  const stats = await stat(file, { bigint: true }).catch(() => null);
  if (!stats) return MISSING;
  return stats.size === 0n ? EMPTY : `${stats.ino} ${stats.size} ${stats.mtimeNs}`;
}
