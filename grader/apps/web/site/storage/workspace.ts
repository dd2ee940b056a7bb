import {
  withGradingVersion,
  withoutOutdatedLines,
  WORKBOOK_VERSION,
} from '../../../../grading/results/other-version.ts';
import { isConclusive } from '../../../../grading/results/verdicts.ts';
import { digestOf } from '../../../../harness/trace/trace.ts';
import { shownLevel, withNextLevel } from '../../../../learning/progress/hint-level.ts';
import { mergedProgress, type CurrentFile } from '../../../../learning/progress/merge-progress.ts';
import { withSolved } from '../../../../learning/progress/puzzle-scores.ts';
import { progressAfterRun } from '../../../../learning/progress/scores.ts';
import { stepRecordOf } from '../../../../learning/progress/step-arrival.ts';
import { formatTaskRecords, getOwn, type ByTask } from '../../../../learning/progress/task-records.ts';
import { withDiagnosedMistakes, withQuizOutcome } from '../../../../learning/progress/weak-spots.ts';
import {
  collectRecords,
  loadRecords,
  mergeRecords,
  RECORD_NAMES,
  type RecordEntries,
  type RecordName,
} from '../../../../learning/study/records.ts';
import { siteUrl } from '../assets.ts';
import { databaseOpener, sourceDatabaseOpener } from './database.ts';
import { openGradingMarkers } from './grading-marker.ts';
import { LocalStore } from './local-store.ts';
import { requestPersistenceQuietly } from './persistence.ts';
import { openSourceCopies, SourceMirror } from './source-mirror.ts';
import { openSourceStore } from './source-store.ts';
import { openVersionStore } from './version-store.ts';
import type { Version } from './work.ts';
import type { Workspace, Grading, WorkspaceChange } from './workspace-types.ts';

export type * from './workspace-types.ts';

/** A page doesn't wait longer for the database. If a newer text arrives later, the workspace emits a `source` change. */
const RECOVERY_WAIT_MS = 1500;

let opened: Promise<Workspace> | undefined;

/** Opens the learner's work on this site. Never rejects: without storage, the work is kept in memory. */
export function openWorkspace(): Promise<Workspace> {
  return (opened ??= open());
}

async function open(): Promise<Workspace> {
  const workspace = createWorkspace(`the-consensus ${siteUrl().pathname}`);
  await Promise.race([workspace.recovered, new Promise((resolve) => setTimeout(resolve, RECOVERY_WAIT_MS))]);
  return workspace;
}

/** `site` names the databases and starts every key in `localStorage`. */
function createWorkspace(site: string): Workspace {
  const listeners = new Set<(change: WorkspaceChange) => void>();
  const emit = (change: WorkspaceChange): void => {
    for (const listener of [...listeners]) {
      try {
        listener(change);
      } catch (error) {
        reportError(error);
      }
    }
  };
  const local: LocalStore = new LocalStore(site, () => {
    emit({ kind: 'problem' });
    // Some browsers count both kinds of storage against one quota.
    if (local.problem === 'full') void dropGradings().then(() => local.flush());
  });
  const isFormatKnown = (): boolean => !local.hasNewerFormat;
  const database = databaseOpener(site, isFormatKnown);
  const dropGradings = (): Promise<void> => orUndefined(async () => (await database()).clear('gradings'));
  const versions = openVersionStore(local, database, emit);
  const sources = openSourceStore(local, (version) => void versions.keep(version), emit);
  const copies = openSourceCopies(sourceDatabaseOpener(site, isFormatKnown), dropGradings);
  const mirror = new SourceMirror(sources, copies, versions.settled, () => emit({ kind: 'durability' }));
  const markers = openGradingMarkers(site, local);
  const unstoredGradings = new Map<string, Grading>();

  const read = <Name extends RecordName>(name: Name): ByTask<RecordEntries[Name]> =>
    local.read(name, (text) => loadRecords(name, text)) ?? {};
  const write = <Name extends RecordName>(name: Name, entries: ByTask<RecordEntries[Name]>): void => {
    local.write(name, formatTaskRecords(entries));
    emit({ kind: 'records' });
  };

  const storeGrading = async (grading: Grading): Promise<void> => {
    const { task } = grading.result;
    unstoredGradings.set(task, grading);
    try {
      await (await database()).put('gradings', { ...grading, workbookVersion: WORKBOOK_VERSION }, task);
      if (unstoredGradings.get(task) === grading) unstoredGradings.delete(task);
    } catch {
      await orUndefined(async () => (await database()).delete('gradings', task));
    }
  };

  const loadGrading = async (task: string): Promise<Grading | undefined> => {
    const stored = await (await database()).get('gradings', task);
    if (!stored) return undefined;
    // The migrations are large, and a first visit doesn't need them.
    const { loadResult } = await import('../../../../learning/progress/stored-result/load-result.ts');
    const result = loadResult(stored.result);
    if (!result) return undefined;
    const { source, workbookVersion } = stored;
    return { source, result: withoutOutdatedLines(withGradingVersion(result, workbookVersion)) };
  };

  const refresh = (): void => {
    sources.refresh();
    local.flush();
    emit({ kind: 'records' });
  };
  local.watch(refresh);
  // A page in the back-forward cache gets no storage events.
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) refresh();
  });
  addEventListener('beforeunload', (event) => {
    if (local.hasUnsaved) refresh();
    if (local.hasUnsaved) event.preventDefault();
  });
  local.flush();
  void versions.moveLeftovers();

  return {
    recovered: mirror.opened,
    sources: () => Object.fromEntries(sources.files().map(({ task, text }) => [task, text])),
    saveSource: ({ id, manifest }, source) => {
      sources.save(id, manifest.file, source);
      emit({ kind: 'edit', taskId: id });
    },
    resetSource: ({ id, manifest }) => sources.replace(id, manifest.file, null, 'reset'),
    restoreVersion: ({ task, file, text, score }) => {
      sources.replace(task, file, text, 'restore');
      write('progress', mergedProgress(read('progress'), {}, { [task]: currentFile(text, 'imported', score) }));
    },
    versions: versions.list,

    recordGrading: async (tasks, grading) => {
      const { source: text, result } = grading;
      const { task, points, maxPoints } = result;
      const file = result.file.slice(result.file.lastIndexOf('/') + 1);
      const score = isConclusive(result) && { score: { points, maxPoints, ...stepRecordOf(result, digestOf(text)) } };
      const kept = versions.keep({ task, file, text, reason: 'graded', savedAt: new Date().toISOString(), ...score });
      if (score) write('progress', progressAfterRun(tasks, read('progress'), [result], { [task]: digestOf(text) }));
      const known = read('practice');
      const practice = withDiagnosedMistakes(known, [result], new Date());
      if (practice !== known) write('practice', practice);
      requestPersistenceQuietly();
      await Promise.all([kept, score && storeGrading(grading)]);
    },
    markGrading: markers.mark,
    takeGradingCrash: async (taskId) => {
      const starts = await markers.takeAbandoned(taskId);
      if (starts.length === 0) return false;
      // A browser that is killed after a grading can lose the removal of its marker, but not its version.
      const graded = (await versions.list(taskId)).filter(({ reason }) => reason === 'graded');
      return starts.some((startedAt) => graded.every(({ savedAt }) => savedAt < startedAt));
    },
    lastGrading: async (taskId) => {
      const last = unstoredGradings.get(taskId) ?? (await orUndefined(() => loadGrading(taskId)));
      if (!last || last.source === sources.records.get(taskId)?.text) return last;
      return read('progress')[taskId]?.sourceHash === digestOf(last.source) ? last : undefined;
    },
    progress: () => read('progress'),
    changedTasks: () => {
      const texts = new Map(sources.files().map(({ task, text }) => [task, text]));
      return Object.entries(read('progress')).flatMap(([task, { sourceHash, last }]) => {
        const text = texts.get(task);
        // Without a text, the task has its starter, which earns no points.
        const isChanged = text === undefined ? last > 0 : sourceHash !== undefined && sourceHash !== digestOf(text);
        return isChanged ? task : [];
      });
    },

    hasTakenHints: (taskId) => read('hints')[taskId] !== undefined,
    hintLevel: (taskId, mistake) => shownLevel(read('hints')[taskId], mistake),
    advanceHintLevel: (taskId, mistake) => {
      const hints = read('hints');
      const record = withNextLevel(hints[taskId], mistake);
      write('hints', { ...hints, [taskId]: record });
      return record.step;
    },
    reviewOf: (taskId, slug) => getOwn(read('interview')[taskId], slug),
    saveReview: (taskId, slug, review) => {
      const reviews = read('interview');
      const { [slug]: _replaced, ...others } = reviews[taskId] ?? {};
      write('interview', { ...reviews, [taskId]: { ...others, ...(review && { [slug]: review }) } });
    },
    bestSteps: ({ task, name }) => getOwn(read('puzzles')[task], name),
    saveSolved: (puzzle, steps) => write('puzzles', withSolved(read('puzzles'), puzzle, steps)),
    practice: () => read('practice'),
    hasPractised: () => Object.keys({ ...read('interview'), ...read('practice') }).length > 0,
    saveQuizOutcome: (outcome) => write('practice', withQuizOutcome(read('practice'), outcome, new Date())),

    exportWork: async () => {
      await mirror.opened;
      return {
        versions: await versions.list(),
        files: sources.files(),
        records: collectRecords(read),
        damaged: local.damagedTexts(),
      };
    },
    importWork: async (work) => {
      const scored = [...(await versions.list()), ...work.versions].filter(({ score }) => score);
      for (const { task, file, text } of work.files) sources.replace(task, file, text, 'import');
      const files = sources.files().map(({ task, text }) => {
        const origin = work.files.some((file) => file.task === task) ? 'imported' : 'own';
        const version = scored.find((one) => one.task === task && one.text === text);
        return [task, currentFile(text, origin, version?.score)] as const;
      });
      const merged = mergeRecords(collectRecords(read), work.records, Object.fromEntries(files));
      for (const name of RECORD_NAMES) write(name, merged[name]);
      for (const version of work.versions) await versions.keep(version);
      requestPersistenceQuietly();
    },

    problem: () => local.problem,
    durability: () => mirror.durability,
    hasDamagedRecords: () => local.hasFoundDamage,
    divergedTasks: () => sources.divergedTasks,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}

function currentFile(text: string, origin: CurrentFile['origin'], score: Version['score']): CurrentFile {
  const sourceHash = digestOf(text);
  return { sourceHash, origin, grade: score && { ...score, last: score.points, sourceHash } };
}

/** For dispensable data, whose loss is not reported. */
function orUndefined<T>(access: () => Promise<T>): Promise<T | undefined> {
  return access().catch(() => undefined);
}
