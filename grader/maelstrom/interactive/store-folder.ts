import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isProcessAlive } from '../../support/is-process-alive.ts';
import { messageOf } from '../../support/message-of.ts';
import { plural } from '../../support/plural.ts';
import { UsageError } from '../../support/usage-error.ts';
import { History, HISTORY_FILE, isHistoryEvent, type HistoryEvent } from '../cluster/history.ts';

const VERSION = 1;
const LOCK_FILE = 'lock';
export const DEFAULT_SERVER_COUNT = 3;

/** The details of the note that begins each session in a store's history. */
interface SessionNote {
  readonly version: number;
  /** The task, or `--bin`. */
  readonly program: string;
  readonly nodes: number;
}

export interface StoreFolder {
  readonly nodes: number;
  /** Counts the times that the store was opened, including this one. */
  readonly session: number;
  /** Continues the history of the earlier sessions. */
  readonly history: History;
  readonly close: () => void;
}

/** Creates or reopens the folder of an interactive store, and locks it. Throws a UsageError if it can't be used. */
export function openStoreFolder(folder: string, program: string, nodes?: number): StoreFolder {
  let unlock: (() => void) | undefined;
  try {
    mkdirSync(folder, { recursive: true });
    const file = join(folder, HISTORY_FILE);
    if (!existsSync(file) && readdirSync(folder).some((name) => !name.startsWith('.'))) throw notAStore(folder);
    unlock = lock(folder);
    const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
    // A power failure can leave half a line at the end.
    const wholeLines = text.slice(0, text.lastIndexOf('\n') + 1);
    const earlier = parseHistory(wholeLines, file);
    const sessions = earlier.filter((event): event is HistoryEvent & SessionNote => 'program' in event);
    const [first] = sessions;
    if (!first && (text !== '' || existsSync(join(folder, 'n1')))) throw notAStore(folder);
    const note: SessionNote = { version: VERSION, program, nodes: nodes ?? first?.nodes ?? DEFAULT_SERVER_COUNT };
    for (const session of sessions) requireSameStore(folder, session, note);
    if (wholeLines !== text) truncateSync(file, Buffer.byteLength(wholeLines));
    const history = new History(file, { earlier, isDurable: true });
    history.note('the servers start', note);
    const close = (): void => {
      history.close();
      unlock?.();
    };
    return { nodes: note.nodes, session: sessions.length + 1, history, close };
  } catch (error) {
    unlock?.();
    if (error instanceof UsageError) throw error;
    throw new UsageError(`${folder} can't hold a store: ${messageOf(error)}. Choose another folder with --data.`);
  }
}

function notAStore(folder: string): UsageError {
  return new UsageError(
    `${folder} has files, but no store's ${HISTORY_FILE}. Restore that, or choose a new or empty folder with --data.`,
  );
}

function parseHistory(text: string, file: string): readonly HistoryEvent[] {
  const lines = text.split('\n').slice(0, -1);
  return lines.map((line, index) => {
    let event: unknown;
    try {
      event = JSON.parse(line);
    } catch {
      event = null;
    }
    if (isHistoryEvent(event)) return event;
    throw new UsageError(`Line ${index + 1} of ${file} is damaged. Repair it, or choose another folder with --data.`);
  });
}

function requireSameStore(folder: string, stored: SessionNote, wanted: SessionNote): void {
  const refuse = (reason: string): never => {
    throw new UsageError(`The store in ${folder} ${reason}, or choose another folder with --data.`);
  };
  if (stored.version !== wanted.version) refuse('needs a newer workbook. Update this one');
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
