import type { QuizOutcome } from '../../progress/weak-spots.ts';
import type { Log, RaftScript } from './raft/model.ts';

/** A question with a computed answer. It is plain JSON, and all its text is plain text. */
export interface QuizQuestion {
  /** The situation, with every assumption that the key needs, in paragraphs. */
  readonly setting: readonly string[];
  readonly figures: readonly Figure[];
  readonly prompt: string;
  readonly form: AnswerForm;
  readonly key: Answer;
  readonly witnesses: readonly Witness[];
  /** The answers that common misconceptions lead to. Some may equal the key. */
  readonly misconceptions: readonly Misconception[];
  /** What to study after a wrong answer. */
  readonly study: Omit<QuizOutcome, 'isCorrect'>;
  /** The name of the `CodeChange` that the question describes. */
  readonly change?: string;
}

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
}

export interface Misconception {
  readonly answer: Answer;
  readonly text: string;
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
