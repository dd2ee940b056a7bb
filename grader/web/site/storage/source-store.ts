import { isRecord } from '../../../harness/kernel/plain.ts';
import type { LocalStore } from './local-store.ts';
import { parseChecked, type TaskFile, type Version } from './work.ts';
import type { WorkspaceChange } from './workspace-types.ts';

const KEY_START = 'source ';
/** A tab that misses more changes of writer than this reports a needless conflict, which loses nothing. */
const WRITERS_MAX = 20;

interface SourceRecord {
  readonly file: string;
  /** Null after a reset, so that the task gets the starter of whichever deployment is current. */
  readonly text: string | null;
  /** The latest edit of each page that this text builds on, oldest first. The last one produced the text. */
  readonly edits: readonly Edit[];
}

type Edit = readonly [page: string, number: number];

export interface SourceStore {
  readonly files: () => readonly TaskFile[];
  readonly save: (task: string, file: string, text: string) => void;
  /** Keeps the current text as a version, and then replaces it. */
  readonly replace: (task: string, file: string, text: string | null, reason: Version['reason']) => void;
  /** Follows what other tabs have stored. */
  readonly refresh: () => void;
}

/** Holds the current text of each task. A text that is overwritten by an edit that didn't build on it becomes a version. */
export function openSourceStore(
  local: LocalStore,
  keepVersion: (version: Version) => void,
  emit: (change: WorkspaceChange) => void,
): SourceStore {
  const page = Math.random().toString(36).slice(2, 10);
  let editCount = 0;
  /** What this page shows. */
  const shown = new Map<string, SourceRecord>();

  const storedTasks = (): readonly string[] => local.keys(KEY_START).map((key) => key.slice(KEY_START.length));
  const readStored = (task: string): SourceRecord | null =>
    local.readStored(KEY_START + task, (text) => parseChecked(text, isSourceRecord));

  const keep = (task: string, { file, text }: SourceRecord, reason: Version['reason']): void => {
    if (text === null) return;
    keepVersion({ task, file, text, reason, savedAt: new Date().toISOString() });
    if (reason === 'conflict') emit({ kind: 'conflict', taskId: task });
  };

  const write = (task: string, file: string, text: string | null): void => {
    const [current, stored] = [shown.get(task), readStored(task)];
    const unseen = stored && !buildsOn(current, stored) ? stored : null;
    if (unseen && unseen.text !== text) keep(task, unseen, 'conflict');
    editCount += 1;
    const earlier = (current?.edits ?? []).filter(([writer]) => writer !== page).slice(1 - WRITERS_MAX);
    const record: SourceRecord = { file, text, edits: [...earlier, [page, editCount]] };
    shown.set(task, record);
    local.write(KEY_START + task, JSON.stringify(record));
  };

  const follow = (task: string): void => {
    const [current, stored] = [shown.get(task), readStored(task)];
    if (!stored || buildsOn(current, stored)) return;
    const isChanged = stored.text !== (current?.text ?? null);
    shown.set(task, stored);
    local.discardUnsaved(KEY_START + task);
    if (current && isChanged && !buildsOn(stored, current)) keep(task, current, 'conflict');
    if (isChanged) emit({ kind: 'source', taskId: task });
  };

  const refresh = (): void => {
    const tasks = storedTasks();
    for (const task of tasks) follow(task);
    // Any page of this host can clear the storage.
    for (const [task, record] of shown)
      if (!tasks.includes(task)) local.write(KEY_START + task, JSON.stringify(record));
  };

  refresh();
  return {
    files: () => [...shown].flatMap(([task, { file, text }]) => (text === null ? [] : { task, file, text })),
    save: write,
    replace: (task, file, text, reason) => {
      const current = shown.get(task);
      if (current && current.text !== text) keep(task, current, reason);
      write(task, file, text);
      emit({ kind: 'source', taskId: task });
    },
    refresh,
  };
}

/** Whether `record` is `base`, or was edited from it. */
function buildsOn(record: SourceRecord | undefined, base: SourceRecord): boolean {
  const [page, number = 0] = base.edits.at(-1) ?? [];
  return record?.edits.some(([writer, latest]) => writer === page && latest >= number) ?? false;
}

function isSourceRecord(value: unknown): value is SourceRecord {
  if (!isRecord(value)) return false;
  const { file, text, edits } = value;
  return (
    typeof file === 'string' &&
    (text === null || typeof text === 'string') &&
    Array.isArray(edits) &&
    edits.length > 0 &&
    edits.every((edit) => Array.isArray(edit) && typeof edit[0] === 'string' && typeof edit[1] === 'number')
  );
}
