import type { QuizOutcome } from '../../progress/weak-spots.ts';
import type { TopicName } from './quiz-topics.ts';
import type { Log, RaftScript } from './raft/model.ts';

/** A question with a computed answer. It is plain JSON, and all its text is plain text. */
export interface QuizQuestion {
  /** The situation, in paragraphs. With `assumptions`, it has everything that the key needs. */
  readonly setting: readonly string[];
  /** The index of a paragraph of `setting` that is set apart, because the question is about it. */
  readonly emphasized?: number;
  /** A last paragraph that other questions share, and that a quiz need show only once. */
  readonly assumptions?: string;
  /** What each option means. It is shown and left out together with `assumptions`. */
  readonly definitions?: readonly { readonly option: string; readonly meaning: string }[];
  readonly figures: readonly Figure[];
  readonly prompt: string;
  readonly form: AnswerForm;
  readonly key: Answer;
  readonly witnesses: readonly Witness[];
  /** The answers that common misconceptions lead to. Some may equal the key. */
  readonly misconceptions: readonly Misconception[];
  /** The answers of shortcuts that the quiz must not reward, but doesn't explain. */
  readonly guesses?: readonly Answer[];
  /** What to study after a wrong answer, unless its misconception or witness says otherwise. */
  readonly study: Study;
  /** The name of the `CodeChange` that the question describes. */
  readonly change?: string;
}

export interface NumberedQuestion extends QuizQuestion {
  /** From 1. */
  readonly number: number;
  readonly topic: TopicName;
  /** The number of an earlier question that has shown the same `assumptions`. */
  readonly assumptionsFrom?: number | undefined;
}

/** Equal for two questions that show the same situation. */
export function identityOf({ setting, figures, change }: QuizQuestion): string {
  return JSON.stringify([setting, figures, change]);
}

export type Study = Pick<QuizOutcome, 'lesson' | 'card' | 'puzzle'>;

export type AnswerForm =
  | { readonly kind: 'one' | 'several'; readonly options: readonly string[] }
  | { readonly kind: 'number'; readonly max?: number; readonly unit?: string };

/** The chosen options in the form's order, or the digits of one number. */
export type Answer = readonly string[];

/** Evidence for the key that the learner can check against the question. */
export interface Witness {
  /** The option that it decides. Absent if it concerns the whole answer. */
  readonly option?: string;
  readonly text: string;
  /** The events of a run that shows it. */
  readonly events?: readonly string[];
  /** That run, if the reference Raft can perform it. */
  readonly script?: RaftScript;
  readonly study?: Study;
}

export interface Misconception {
  readonly answer: Answer;
  readonly text: string;
  readonly study?: Study;
}

export type Figure = LogsFigure | HistoryFigure | TableFigure;

export interface LogsFigure {
  readonly kind: 'logs';
  readonly title?: string;
  /** The logs of S1, S2 and so on. */
  readonly logs: readonly Log[];
}

export interface HistoryFigure {
  readonly kind: 'history';
  readonly operations: readonly {
    readonly label: string;
    readonly start: number;
    readonly end: number;
    readonly isAsked: boolean;
  }[];
}

export interface TableFigure {
  readonly kind: 'table';
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}
