import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isProcessAlive } from '../../../base/system/is-process-alive.ts';
import { plural } from '../../../base/text/grammar.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { isRecord } from '../../../harness/kernel/plain.ts';
import { History, HISTORY_FILE, type HistoryEvent } from '../cluster/history.ts';
import { nodeNames } from '../cluster/server-group.ts';
import { loadStoreHistory, noteSession, type SessionNote } from './store-history.ts';

const LOCK_FILE = 'lock';
export const DEFAULT_SERVER_COUNT = 3;

export interface StoreFolder {
  readonly nodes: number;
  /** Counts the times that the store was opened, including this one. */
  readonly session: number;
  /** Continues the history of the earlier sessions. */
  readonly history: History;
  /** The servers' files that were ever changed or removed between sessions. The harm can show much later. */
  readonly changedFiles: readonly string[];
  readonly largestFileBytes: number;
  /** The folder with a copy of the store, if this session is the first with changed code. */
  readonly copy: string | null;
  /** Call it after the servers have stopped. */
  readonly close: () => void;
}

/** Creates or reopens the folder of an interactive store, and locks it. Throws a UsageError if it can't be used. */
export function openStoreFolder(folder: string, program: string, nodes?: number, sourceHash?: string): StoreFolder {
  let unlock: (() => void) | undefined;
  try {
    mkdirSync(folder, { recursive: true });
    const file = join(folder, HISTORY_FILE);
    if (!existsSync(file) && readdirSync(folder).some((name) => !name.startsWith('.'))) throw notAStore(folder);
    unlock = lock(folder);
    const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
    const { events: earlier, sessions, wholeLines } = loadStoreHistory(text, file);
    const [first] = sessions;
    if (!first && (text !== '' || existsSync(join(folder, 'n1')))) throw notAStore(folder);
    const note: SessionNote = {
      program,
      nodes: nodes ?? first?.nodes ?? DEFAULT_SERVER_COUNT,
      ...(sourceHash && { sourceHash }),
    };
    for (const session of sessions) requireSameStore(folder, session, note);
    if (wholeLines !== text) truncateSync(file, Buffer.byteLength(wholeLines));
    // A --bin program has its own file layout, so its files are neither checked nor removed.
    const servers = program === '--bin' ? [] : nodeNames(note.nodes);
    removeDrafts(folder, servers);
    const files = readServerFiles(folder, servers);
    const changedFiles = findChangedFiles(files, earlier);
    // Changed code may misread the files, and save an empty store over them.
    const copy =
      first && sessions.at(-1)?.sourceHash !== sourceHash ? copyStore(folder, servers, sessions.length) : null;
    const history = new History(file, { earlier, isDurable: true });
    noteSession(history, { ...note, ...(changedFiles.length > 0 && { changedFiles }) });
    return {
      nodes: note.nodes,
      session: sessions.length + 1,
      history,
      changedFiles: [...new Set([...sessions.flatMap((session) => session.changedFiles ?? []), ...changedFiles])],
      largestFileBytes: Math.max(0, ...files.map(({ bytes }) => bytes)),
      copy,
      close: () => {
        endSession(folder, servers, history);
        unlock?.();
      },
    };
  } catch (error) {
    unlock?.();
    if (error instanceof UsageError) throw error;
    throw new UsageError(`${folder} can't hold a store: ${messageOf(error)}. Choose another folder with --data.`);
  }
}

function copyStore(folder: string, servers: readonly string[], session: number): string {
  const copy = join(folder, `after-session-${session}`);
  for (const name of [...servers, HISTORY_FILE].filter((one) => existsSync(join(folder, one))))
    cpSync(join(folder, name), join(copy, name), { recursive: true });
  return copy;
}

function endSession(folder: string, servers: readonly string[], history: History): void {
  try {
    // After a failed write the history may end with half a line, which must stay last.
    if (!history.hasFailedWrite) {
      const hashes = Object.fromEntries(readServerFiles(folder, servers).map(({ name, hash }) => [name, hash]));
      history.note('the servers have stopped', { hashes });
    }
    removeDrafts(folder, servers);
  } catch {
    // The next session needs no hashes, and removes drafts too.
  }
  history.close();
}

function notAStore(folder: string): UsageError {
  return new UsageError(
    `${folder} has files, but no store's ${HISTORY_FILE}. Restore that, or choose a new or empty folder with --data.`,
  );
}

function requireSameStore(folder: string, stored: SessionNote, wanted: SessionNote): void {
  const refuse = (reason: string): never => {
    throw new UsageError(`The store in ${folder} ${reason}, or choose another folder with --data.`);
  };
  // Code that misreads another design's snapshot would save an empty store over it.
  if (wanted.program === `${stored.program} --reference`)
    refuse('was written by your code, whose files the reference may misread. Leave out --reference');
  if (stored.program !== wanted.program) refuse(`was written by ${stored.program}. Open it with that`);
  // A majority of another set of servers might miss committed values.
  if (stored.nodes !== wanted.nodes) refuse(`has ${plural(stored.nodes, 'server')}. Leave out --nodes`);
}

/** The lock never expires while its process exists, because the servers of a suspended grader keep writing. */
function lock(folder: string): () => void {
  const file = join(folder, LOCK_FILE);
  const unlock = (): void => rmSync(file, { force: true });
  if (existsSync(file)) {
    const pid = Number(readFileSync(file, 'utf8'));
    if (pid > 0 && isProcessAlive(pid))
      throw new UsageError(
        `Process ${pid} is using the store in ${folder}. Quit it first. If that process is not a grader, delete ${file}.`,
      );
    unlock();
  }
  writeFileSync(file, String(process.pid), { flag: 'wx' });
  return unlock;
}

/** The disk file of one of a task's servers. */
export interface ServerFile {
  /** Relative to the store's folder. */
  readonly name: string;
  readonly bytes: number;
  /** Null if the file can't be read. */
  readonly hash: string | null;
}

function readServerFiles(folder: string, servers: readonly string[]): readonly ServerFile[] {
  return servers.map((id) => {
    const name = `${id}/${id}.json`;
    try {
      const data = readFileSync(join(folder, name));
      return { name, bytes: data.length, hash: createHash('sha256').update(data).digest('hex') };
    } catch {
      return { name, bytes: 0, hash: null };
    }
  });
}

/** Names the files that differ from what the last session left. Damage can leave a file that still parses. */
function findChangedFiles(files: readonly ServerFile[], earlier: readonly HistoryEvent[]): readonly string[] {
  const last = earlier.at(-1);
  // A session may end without hashes, as when it is killed.
  const hashes = last && 'hashes' in last && isRecord(last.hashes) ? last.hashes : undefined;
  const wasUsed = earlier.some((event) => 'result' in event);
  return files
    .filter(({ name, hash }) => (hashes ? hashes[name] !== hash : wasUsed && hash === null))
    .map(({ name }) => name);
}

/** Removes the unfinished writes of killed servers. No server confirms anything before it has renamed the draft. */
function removeDrafts(folder: string, servers: readonly string[]): void {
  for (const serverFolder of servers.map((id) => join(folder, id)).filter((path) => existsSync(path)))
    for (const name of readdirSync(serverFolder))
      if (/^n\d+\.json\.\d+-\d+\.draft$/.test(name)) rmSync(join(serverFolder, name), { force: true, maxRetries: 3 });
}
