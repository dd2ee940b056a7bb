import { playableTasks } from '../../protocols/index.ts';
import type { Task } from '../../grading/results/model.ts';
import { readAllQuestions, readQuestions, type Question } from '../../learning/study/questions.ts';
import { searchQuestions } from '../../learning/study/search-questions.ts';
import type { WorkbookArchive } from '../../grading/workbook/archive.ts';
import { FUZZ_FILE } from '../../grading/workbook/fuzz-targets.ts';
import { hasKeyValueNode } from '../../grading/workbook/manifest.ts';
import type { Puzzle } from '../../grading/workbook/puzzle.ts';
import { referencesIn } from '../../grading/workbook/solutions.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { isElective, shortId, taskNumber, taskWord } from '../../grading/workbook/task-names.ts';

/** The parts of the workbook that a hand-out or a site may leave out. */
export interface EditionFeatures {
  readonly canFuzz: (taskId: string) => boolean;
  readonly puzzles: readonly Puzzle[];
  readonly hasCodeChanges: boolean;
  readonly hasSolutions: boolean;
  readonly hasCheckpoints: boolean;
  readonly allowsReveal: boolean;
}

/** What decides which commands an edition can run. */
export interface EditionContents extends EditionFeatures {
  /** With only their published tests. */
  readonly tasks: readonly Task[];
  /** The ids of all electives, included or not. */
  readonly electives: readonly string[];
  readonly questions: readonly Question[];
  /** The workbook's other tasks and their questions. Inside a hand-out, they are unknown. */
  readonly omitted: { readonly tasks: readonly Task[]; readonly questions: readonly Question[] };
}

/** An example with one of these options doesn't carry over to another task. */
const TASK_SPECIFIC_OPTIONS = ['--test', '--design', '--byzantine', '--puzzle'];

export function featuresOfArchive(archive: WorkbookArchive): EditionFeatures {
  const { code, puzzles, codeChanges, designs = {}, checkpoints = {} } = archive;
  return {
    canFuzz: (taskId) => `${taskFolder(taskId)}/${FUZZ_FILE}` in code,
    puzzles,
    hasCodeChanges: codeChanges.length > 0,
    hasSolutions: Object.keys(designs).length > 0,
    hasCheckpoints: Object.keys(checkpoints).length > 0,
    allowsReveal: false,
  };
}

/** `workbookTasks` are those from which `tasks` were chosen. */
export async function readEditionContents(
  root: string,
  tasks: readonly Task[],
  features: EditionFeatures,
  workbookTasks: readonly Task[] = tasks,
): Promise<EditionContents> {
  const electives = [...referencesIn(root).keys()].filter(isElective);
  const others = workbookTasks.filter(({ id }) => !tasks.some((task) => task.id === id));
  const omitted = { tasks: others, questions: await readQuestions(others) };
  return { ...features, tasks, electives, questions: await readAllQuestions(root, tasks), omitted };
}

/** Whether the edition has what a command needs. `command` starts with `npx grade`, `grade` or yargs' `$0`. */
function canRun(command: string, edition: EditionContents): boolean {
  const { tasks, hasCodeChanges } = edition;
  const words = argumentsOf(command);
  const [name] = words;
  if (name === 'concepts' || name === 'compare') return true;
  if (name === 'quiz') return !words.includes('changes') || hasCodeChanges;
  if (name === 'interview') {
    const topic = words
      .slice(1)
      .filter((word) => !word.startsWith('--'))
      .join(' ');
    return hasCards(topic, edition);
  }
  const capable = tasks.filter((task) => supports(task, words, edition));
  const named = words.filter((word) => isTaskName(word, edition));
  return capable.length > 0 && named.every((word) => capable.some(({ id }) => shortId(id) === word));
}

/** A search by words finds something in most editions, so it must find a card that it finds in the whole workbook. */
function hasCards(topic: string, { tasks, questions, omitted }: EditionContents): boolean {
  const found = searchQuestions(topic, tasks, questions, '');
  if (typeof found === 'string') return false;
  if (omitted.tasks.length === 0) return true;
  const meant = searchQuestions(topic, [...tasks, ...omitted.tasks], [...questions, ...omitted.questions], '');
  if (typeof meant === 'string') return false;
  const [best] = meant.best;
  return (best ? [best] : meant.questions).some((card) => found.questions.includes(card));
}

/** Returns a lesson's command, or null if the edition can't run it. A list or range of tasks keeps those that it has. */
export function adaptLessonCommand(command: string, edition: EditionContents): string | null {
  if (!canRun(command, edition)) return null;
  const [name, ...words] = argumentsOf(command);
  if (name === 'interview')
    return command.replaceAll(/(?<=\s)\d+-\d+\b/g, (range) => narrowRange(range, edition.tasks));
  if (name !== 'quiz') return command;
  const firstOption = words.findIndex((word) => word.startsWith('--'));
  const topics = firstOption < 0 ? words : words.slice(0, firstOption);
  const kept = topics.filter((word) => !/^\d+$/.test(word) || edition.tasks.some(({ id }) => taskWord(id) === word));
  if (kept.length === topics.length) return command;
  return kept.length === 0 ? null : ['npx grade quiz', ...kept, ...words.slice(topics.length)].join(' ');
}

/** Makes a range such as `16-19` start and end at tasks of the edition. */
function narrowRange(range: string, tasks: readonly Task[]): string {
  const [from = 0, to = 0] = range.split('-').map(Number);
  const numbers = tasks.flatMap(({ id }) => taskNumber(id) ?? []).filter((number) => from <= number && number <= to);
  return numbers.length === 0 ? range : [...new Set([Math.min(...numbers), Math.max(...numbers)])].join('-');
}

/** Returns the example, with another task if necessary, or null if no task of the edition can run it. */
export function adaptExample(command: string, edition: EditionContents): string | null {
  if (canRun(command, edition)) return command;
  const words = argumentsOf(command);
  const named = words.find((word) => isTaskName(word, edition));
  if (named === undefined || words.some((word) => TASK_SPECIFIC_OPTIONS.includes(word))) return null;
  // An example that names an elective is about electives.
  const others = edition.tasks.filter(({ id }) => isElective(id) || !isElective(named));
  return others.map(({ id }) => command.replace(named, shortId(id))).find((other) => canRun(other, edition)) ?? null;
}

function argumentsOf(command: string): readonly string[] {
  return command.split(/\s+/).slice(command.startsWith('npx') ? 2 : 1);
}

function isTaskName(word: string, { electives }: EditionContents): boolean {
  return /^task-\d+$/.test(word) || electives.includes(word);
}

function supports(task: Task, words: readonly string[], features: EditionFeatures): boolean {
  const { id, manifest } = task;
  const [name] = words;
  const has = (option: string): boolean => words.includes(option);
  if (name === 'fuzz' || has('--fuzz')) return features.canFuzz(id);
  if (has('--puzzle')) {
    const wanted = words[words.indexOf('--puzzle') + 1];
    return features.puzzles.some((puzzle) => puzzle.task === id && puzzle.name === (wanted ?? puzzle.name));
  }
  if (has('--reveal') && !features.allowsReveal) return false;
  if (name === 'solution') return has('--step') ? features.hasCheckpoints : features.hasSolutions;
  // Without arguments, these also stand for the forms that need no task or test: `--bin` and `--schedule`.
  if (words.length === 1 && (name === 'cluster' || name === 'replay')) return true;
  if (name === 'node' || name === 'cluster') return has('--bin') || hasKeyValueNode(task);
  const hasRuns = manifest.tests.some(({ suite }) => suite !== 'unit');
  if (name === 'play' || has('--schedule')) return playableTasks().includes(id) && (hasRuns || !has('--failure'));
  return hasRuns || !(name === 'replay' || (name === 'debug' && (has('--seed') || has('--test'))));
}
