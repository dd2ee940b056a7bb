import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { sentenceOf } from '../../../explain/diagram/sentence.ts';
import { FAULT_LABEL } from '../../../learning/report/views/shared-texts.ts';
import { Facts, type Fact } from './values.tsx';
import { importanceOf } from './importance.ts';
import { usePrinting } from './hooks.ts';

/** Links the sentence to the learner's functions. */
export interface CodeLinks {
  readonly lineOf: (name: string) => number | undefined;
  readonly goToLine: (line: number) => void;
}

/** Where the code goes wrong, and the details of that call. */
export interface ShownCause {
  readonly place: string;
  readonly facts: readonly Fact[];
}

interface CaptionProps {
  readonly index: DiagramIndex;
  /** The row at the cursor, and the row to describe. They differ while the run moves. */
  readonly row: number;
  readonly describedRow: number;
  readonly timeMs: number;
  readonly isMoving: boolean;
  /** The learner's functions that ran in the described row. */
  readonly calls: readonly string[];
  readonly codeLinks: CodeLinks | undefined;
  readonly cause: ShownCause | undefined;
  /** Shown below the failure that ends the run. */
  readonly afterEnding: ComponentChildren;
}

const CALLS_SHOWN_MAX = 2;

/** Says what has just happened, or what failed and where. The rule and all other details are in one fold. */
export function Caption({
  index,
  row,
  describedRow,
  timeMs,
  isMoving,
  calls,
  codeLinks,
  cause,
  afterEnding,
}: CaptionProps): JSX.Element {
  const { rows, ending } = index.diagram;
  const { lines = [], prints = [], number, at = 0 } = rows[describedRow] ?? {};
  const sentence = sentenceOf(index, describedRow);
  const shownEnding = row === index.last ? ending : null;
  const facts: readonly Fact[] = [
    ['Rule', shownEnding?.rule],
    ['Expected', shownEnding?.expected],
    ['Got', shownEnding?.got],
    ...(cause?.facts ?? []),
    ['Last event', shownEnding ? sentence : undefined],
  ];
  const hasFold =
    shownEnding !== null || (!isMoving && describedRow === row && (lines.length > 0 || cause !== undefined));
  const isPrinting = usePrinting();
  // A screen reader can't keep up with a moving run.
  const announcement = !isMoving || importanceOf(index, describedRow) === 3 ? sentence : '';
  return (
    <div
      class={`cluster-caption${shownEnding || cause ? ' has-failure' : ''}`}
      tabIndex={0}
      role="group"
      aria-label="Last event"
    >
      <p class="unseen" aria-live="polite">
        {shownEnding ? `${sentence} ${shownEnding.summary}` : announcement}
      </p>
      {(shownEnding ?? cause) && (
        <div class="cluster-ending">
          {shownEnding && <p class="cluster-wrong">✗ {shownEnding.summary}</p>}
          {cause && (
            <p class="cluster-place">
              <b>{FAULT_LABEL}:</b> {cause.place}
            </p>
          )}
          {shownEnding && afterEnding}
        </div>
      )}
      {!shownEnding && (
        <p class="cluster-sentence" translate={false}>
          {sentence}
        </p>
      )}
      {prints.map((line) => (
        <p class="cluster-print" translate={false}>
          {line.trim()}
        </p>
      ))}
      <div class="cluster-footnote">
        {describedRow !== row && <span class="cluster-age">{Math.floor(timeMs - at)} ms ago</span>}
        {calls.slice(0, CALLS_SHOWN_MAX).map((name) => (
          <Call key={name} name={name} codeLinks={codeLinks} />
        ))}
        {hasFold && (
          <details onToggle={revealContent} {...(isPrinting && shownEnding && { open: true })}>
            <summary>
              {shownEnding?.rule ? 'Rule and details' : number === undefined ? 'Details' : `Event ${number}`}
            </summary>
            <Facts facts={facts} />
            {lines.map((line) => (
              <p class={line.startsWith('  ') ? 'is-change' : undefined} translate={false}>
                {line.trim()}
              </p>
            ))}
          </details>
        )}
      </div>
    </div>
  );
}

function revealContent({ currentTarget }: { readonly currentTarget: HTMLDetailsElement }): void {
  if (currentTarget.open) currentTarget.querySelector('summary + *')?.scrollIntoView({ block: 'nearest' });
}

function Call({ name, codeLinks }: { readonly name: string; readonly codeLinks: CodeLinks | undefined }): JSX.Element {
  // The caption is rendered for every frame.
  const line = useMemo(() => codeLinks?.lineOf(name), [codeLinks, name]);
  const text = (
    <>
      Your <code>{name}</code>
    </>
  );
  if (line === undefined) return <span>{text}</span>;
  return (
    <button type="button" class="cluster-link" title="Show it in the editor" onClick={() => codeLinks?.goToLine(line)}>
      {text}
    </button>
  );
}
