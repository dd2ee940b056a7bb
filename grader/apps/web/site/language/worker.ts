import { expose } from 'comlink';
import { diagnoseTask } from '../../../../grading/diagnosis/diagnose-task.ts';
import { needsTypeCheck } from '../../../../grading/diagnosis/needs-diagnosis.ts';
import type { TaskResult, FoundTypeError } from '../../../../grading/results/model.ts';
import { fetchJson } from '../assets.ts';
import { WORKBOOK_ROOT } from '../book.ts';
import { TYPES_ASSET, type SourceText, type WorkbookTypes } from './language-data.ts';
import type { EditorService } from './editor-service.ts';
import { catalogueOf } from './mistakes.ts';

/** Entry point of the language worker, which serves the editor and the diagnosis. It never runs a learner's code. */

interface Compiler extends EditorService {
  /** Runs the diagnosis's type check, or returns the last one's result for the same file. */
  readonly typeCheck: (file: SourceText) => readonly FoundTypeError[];
}

export type LanguageWorker = typeof worker;

let loading: Promise<Compiler> | undefined;

function compiler(): Promise<Compiler> {
  return (loading ??= loadCompiler());
}

const worker = {
  /** Downloads TypeScript and the types. */
  load: (): Promise<void> => compiler().then(() => undefined),

  errors: async (file: SourceText) => (await compiler()).errors(file),
  completions: async (file: SourceText, position: number) => (await compiler()).completions(file, position),
  describeCompletion: async (file: SourceText, position: number, name: string) =>
    (await compiler()).describeCompletion(file, position, name),
  hover: async (file: SourceText, position: number) => (await compiler()).hover(file, position),
  callHelp: async (file: SourceText, position: number) => (await compiler()).callHelp(file, position),
  typeCheck: async (file: SourceText) => (await compiler()).typeCheck(file),
  isStarter: async (source: string) => (await import('./compiler.ts')).inspectSource(source).isStarter,
  hasStubs: async (source: string) => (await import('./compiler.ts')).inspectSource(source).hasStubs,
  compareFunctions: async (solution: string, source: string) =>
    (await import('./compiler.ts')).compareFunctions(solution, source),

  /** Without a source, this uses only the evidence from the run and doesn't need TypeScript. */
  diagnose: async (result: TaskResult, source?: string): Promise<TaskResult> => {
    const path = `${WORKBOOK_ROOT}/${result.file}`;
    const isChecked = source !== undefined && needsTypeCheck(result.tests);
    const [mistakes, typeErrors] = await Promise.all([
      catalogueOf(result.task).then(
        ({ mistakes }) => mistakes,
        () => [],
      ),
      isChecked ? compiler().then(({ typeCheck }) => typeCheck({ path, source })) : undefined,
    ]);
    return diagnoseTask(result, { mistakes, source, typeErrors });
  },
};

async function loadCompiler(): Promise<Compiler> {
  const [{ createEditorService, typeCheck }, types] = await Promise.all([
    import('./compiler.ts'),
    fetchJson<WorkbookTypes>(TYPES_ASSET),
  ]);
  let last: (SourceText & { readonly errors: readonly FoundTypeError[] }) | undefined;
  return {
    ...createEditorService(types),
    typeCheck: (file) => {
      if (last?.path !== file.path || last.source !== file.source) last = { ...file, errors: typeCheck(types, file) };
      return last.errors;
    },
  };
}

expose(worker);
