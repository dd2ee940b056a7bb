import { isReleasedStarter } from '../../../../grading/workbook/released-starters.ts';
import { changedParts } from './changed-parts.ts';
import { EditTracker } from './edit-tracker.ts';
import type { LocalStore } from './local-store.ts';
import { buildsOn, isSourceRecord, type SourceRecord } from './source-record.ts';
import { parseChecked, type TaskFile, type Version } from './work.ts';
import type { WorkspaceChange } from './workspace-types.ts';

const KEY_START = 'source ';
/** A tab that misses more changes of writer than this reports a needless conflict, which loses nothing. */
const WRITERS_MAX = 20;

export interface SourceStore {
  /** The texts that are the learner's work. */
  readonly files: () => readonly TaskFile[];
  /** What this page shows, by task. */
  readonly records: ReadonlyMap<string, SourceRecord>;
  /** Saves an edit. Keeps a version before a large deletion, and at intervals. */
  readonly save: (task: string, file: string, text: string) => void;
  /** Keeps the current text as a version, and then replaces it. */
  readonly replace: (task: string, file: string, text: string | null, reason: Version['reason']) => void;
  /** Takes the database's copy if it is newer than the shown record. The other text becomes a version. */
  readonly recover: (task: string, copy: SourceRecord) => void;
  /** The tasks for which `recover` could not tell which text is newer. */
  readonly divergedTasks: readonly string[];
  /** Keeps another tab's text as a version, because the shown record is about to overwrite it. */
  readonly keepConflicting: (task: string, other: SourceRecord) => void;
  /** Follows what other tabs have stored. */
  readonly refresh: () => void;
  /** Calls `listener` whenever a task's record changes. */
  readonly watch: (listener: (task: string) => void) => void;
}

/** A released starter counts as no text, so that the task gets the current starter. */
function isWork(text: string | null): text is string {
  return text !== null && !isReleasedStarter(text);
}

/** Holds the current text of each task. A text that is overwritten by an edit that didn't build on it becomes a version. */
export function openSourceStore(
  local: LocalStore,
  keepVersion: (version: Version) => void,
  emit: (change: WorkspaceChange) => void,
): SourceStore {
  const page = Math.random().toString(36).slice(2, 10);
  let editCount = 0;
  const shown = new Map<string, SourceRecord>();
  const trackers = new Map<string, EditTracker>();
  const divergedTasks: string[] = [];
  const listeners: ((task: string) => void)[] = [];

  const storedTasks = (): readonly string[] => local.keys(KEY_START).map((key) => key.slice(KEY_START.length));
  const readStored = (task: string): SourceRecord | null =>
    local.readStored(KEY_START + task, (text) => parseChecked(text, isSourceRecord));

  const show = (task: string, record: SourceRecord): void => {
    shown.set(task, record);
    for (const listener of listeners) listener(task);
  };

  const store = (task: string, record: SourceRecord): void => {
    local.write(KEY_START + task, JSON.stringify(record));
    show(task, record);
  };

  const keep = (task: string, { file, text }: Omit<SourceRecord, 'edits'>, reason: Version['reason']): void => {
    if (isWork(text)) keepVersion({ task, file, text, reason, savedAt: new Date().toISOString() });
  };

  const keepConflicting = (task: string, other: SourceRecord): void => {
    keep(task, other, 'conflict');
    if (isWork(other.text)) emit({ kind: 'conflict', taskId: task });
  };

  const write = (task: string, file: string, text: string | null): void => {
    const [current, stored] = [shown.get(task), readStored(task)];
    if (stored && !buildsOn(current, stored) && stored.text !== text) keepConflicting(task, stored);
    editCount += 1;
    const earlier = (current?.edits ?? []).filter(([writer]) => writer !== page).slice(1 - WRITERS_MAX);
    store(task, { file, text, edits: [...earlier, [page, editCount]] });
  };

  const save = (task: string, file: string, text: string): void => {
    // The starter needs no version.
    const previous = shown.get(task)?.text ?? text;
    let tracker = trackers.get(task);
    if (tracker?.text !== previous) trackers.set(task, (tracker = new EditTracker(previous, performance.now())));
    for (const earlier of tracker.edit(text, performance.now())) keep(task, { file, ...earlier }, earlier.reason);
    write(task, file, text);
  };

  const follow = (task: string): void => {
    const [current, stored] = [shown.get(task), readStored(task)];
    if (!stored || buildsOn(current, stored)) return;
    const isChanged = stored.text !== (current?.text ?? null);
    local.discardUnsaved(KEY_START + task);
    if (current && isChanged && !buildsOn(stored, current)) keepConflicting(task, current);
    show(task, stored);
    if (isChanged) emit({ kind: 'source', taskId: task });
  };

  /** An older text needs no version if the newer one only adds to it. */
  const keepOlder = (task: string, older: SourceRecord, newer: SourceRecord): void => {
    if (changedParts(older.text ?? '', newer.text ?? '').removed !== '') keep(task, older, 'recovered');
  };

  const recover = (task: string, copy: SourceRecord): void => {
    follow(task);
    const current = shown.get(task);
    const isChanged = copy.text !== (current?.text ?? null);
    if (current && buildsOn(current, copy)) keepOlder(task, copy, current);
    else if (!current || buildsOn(copy, current)) {
      if (current) keepOlder(task, current, copy);
      store(task, copy);
      if (isChanged) emit({ kind: 'source', taskId: task });
    } else if (isChanged && isWork(copy.text)) {
      // Neither builds on the other. The shown text stays, because the learner may be typing in it.
      keep(task, copy, 'recovered');
      divergedTasks.push(task);
      emit({ kind: 'problem' });
    }
  };

  const refresh = (): void => {
    const tasks = storedTasks();
    for (const task of tasks) follow(task);
    // Any page of this host can clear the storage.
    for (const [task, record] of shown) if (!tasks.includes(task)) store(task, record);
  };

  refresh();
  return {
    files: () => [...shown].flatMap(([task, { file, text }]) => (isWork(text) ? { task, file, text } : [])),
    records: shown,
    save,
    replace: (task, file, text, reason) => {
      const current = shown.get(task);
      if (current && current.text !== text) keep(task, current, reason);
      write(task, file, text);
      emit({ kind: 'source', taskId: task });
    },
    recover,
    divergedTasks,
    keepConflicting,
    refresh,
    watch: (listener) => void listeners.push(listener),
  };
}
