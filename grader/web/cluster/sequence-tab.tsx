import type { JSX } from 'preact';
import type { DiagramIndex } from './diagram-index.ts';
import { sentenceOf } from './sentence.ts';

export interface SequenceTabProps {
  readonly index: DiagramIndex;
  /** The index's version, which changes whenever the run grows or is replaced. */
  readonly version: number;
  readonly row: number;
  readonly onPick: (row: number) => void;
}

export function SequenceTab({ index, row }: SequenceTabProps): JSX.Element {
  return <p>{sentenceOf(index, row)}</p>;
}
