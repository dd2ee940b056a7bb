import type { Measurement } from '../../../harness/suite/outcome.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';

/** Any change to the code changes the random choices of its runs, so a smaller difference may be chance. */
const SIGNIFICANT_PERCENT = 15;
const MISSING = '–';

/** A solved task's figures beside the reference's, or those of two systems that the solution has measured. */
export interface ScorecardView {
  readonly title: string;
  readonly headings: Pick<ScorecardRow, 'value' | 'reference' | 'difference'>;
  readonly rows: readonly ScorecardRow[];
  readonly notes: readonly string[];
}

export interface ScorecardRow {
  readonly label: string;
  readonly value: string;
  readonly reference: string;
  /** Such as `40% less`, `similar` or `mixed`; empty if a figure is missing. */
  readonly difference: string;
  readonly tone: 'good' | 'open' | 'aside';
}

export function scorecardView({ scorecard = [] }: TaskResult): ScorecardView | null {
  if (scorecard.length === 0) return null;
  const hasDash = scorecard.some(({ value, reference }) => value === null || reference === null);
  const [first, second] = scorecard[0]?.systems?.map((name) => escapeText(name)) ?? [];
  const comparesSystems = first !== undefined && second !== undefined;
  return {
    title: 'Scorecard',
    headings: comparesSystems
      ? { value: first, reference: second, difference: `${first} is` }
      : { value: 'Yours', reference: 'Reference', difference: 'Difference' },
    rows: scorecard.map((measurement) => ({
      label: escapeText(measurement.label),
      value: formatFigure(measurement.value, measurement),
      reference: formatFigure(measurement.reference, measurement),
      ...compare(measurement),
    })),
    notes: [
      'Not graded. Times are simulated. The lesson explains each row.',
      ...(comparesSystems ? ['Your code measured both. “Less”, “more” and “same” hold in every run.'] : []),
      ...(hasDash ? ['A dash means that the measurement did not finish.'] : []),
    ],
  };
}

function formatFigure(figure: number | null, { unit }: Measurement): string {
  if (figure === null) return MISSING;
  return unit === 'ms' ? `${Math.round(figure)} ms` : figure.toFixed(2);
}

function compare({ value, reference, relation }: Measurement): Pick<ScorecardRow, 'difference' | 'tone'> {
  // Neither system is the learner's to improve, so no result is good or bad.
  if (relation) return { difference: escapeText(relation), tone: 'aside' };
  if (value === null || reference === null) return { difference: '', tone: 'aside' };
  const percent = Math.round((100 * Math.abs(value - reference)) / reference);
  if (value === reference || percent < SIGNIFICANT_PERCENT) return { difference: 'similar', tone: 'aside' };
  if (value < reference) return { difference: `${percent}% less`, tone: 'good' };
  return { difference: reference === 0 ? 'more' : `${percent}% more`, tone: 'open' };
}
