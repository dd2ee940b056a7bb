import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { DiagramIndex } from '../../harness/diagram/diagram-index.ts';
import { sentenceOf } from '../../harness/diagram/sentence.ts';
import { Facts } from './values.tsx';
import { importanceOf } from './importance.ts';

/** Links the sentence to the learner's functions. */
export interface CodeLinks {
  readonly lineOf: (name: string) => number | undefined;
  readonly goToLine: (line: number) => void;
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
  /** Shown below the failure that ends the run. */
  readonly afterEnding: ComponentChildren;
}

const CALLS_SHOWN_MAX = 2;

/** Says what has just happened. It also explains the faulty call and the failure, when the cursor is on them. */
export function Caption({
  index,
  row,
  describedRow,
  timeMs,
  isMoving,
  calls,
  codeLinks,
  afterEnding,
}: CaptionProps): JSX.Element {
  const { moments, ending, fault } = index.diagram;
  const { lines = [], prints = [], number, at = 0 } = moments[describedRow] ?? {};
  const sentence = sentenceOf(index, describedRow);
  const shownEnding = row === index.last ? ending : null;
  const shownFault = fault?.moment === row ? fault : undefined;
  // A screen reader can't keep up with a moving run.
  const announcement = !isMoving || importanceOf(index, describedRow) === 3 ? sentence : '';
  return (
    <div
      class={`cluster-caption${shownEnding || shownFault ? ' has-failure' : ''}`}
      tabIndex={0}
      role="group"
      aria-label="Last event"
    >
      <p class="unseen" aria-live="polite">
        {shownEnding ? `${sentence} ${shownEnding.summary}` : announcement}
      </p>
      {shownEnding && (
        <div class="cluster-ending">
          <p class="cluster-wrong">✗ {shownEnding.summary}</p>
          <Facts
            facts={[
              ['Rule', shownEnding.rule],
              ['Expected', shownEnding.expected],
              ['Got', shownEnding.got],
            ]}
          />
          {afterEnding}
        </div>
      )}
      {shownFault && (
        <div class="cluster-ending">
          <p class="cluster-wrong">Where it goes wrong: {shownFault.place}</p>
          <Facts
            facts={[
              ['Your code', shownFault.did],
              ['Reference', shownFault.should],
            ]}
          />
        </div>
      )}
      <p class="cluster-sentence" translate={false}>
        {sentence}
      </p>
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
        {!isMoving && describedRow === row && lines.length > 0 && (
          <details>
            <summary>{number === undefined ? 'Details' : `Event ${number}`}</summary>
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
    <button type="button" class="cluster-link" onClick={() => codeLinks?.goToLine(line)}>
      {text}, line {line}
    </button>
  );
}
