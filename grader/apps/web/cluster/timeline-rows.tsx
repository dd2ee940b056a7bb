import type { JSX } from 'preact';
import type { DiagramRow } from '../../../explain/diagram/diagram.ts';
import { CodeSymbol, type CodeMarks } from './code-marks.tsx';
import type { TimelinePartProps } from './timeline-graph.tsx';

interface TimelineRowsProps extends TimelinePartProps {
  readonly marks: CodeMarks | undefined;
  readonly onPick: (row: number) => void;
}

/** Lists each row's number, time, node, event and effect, to the right of the lifelines. */
export function TimelineRows({ index, layout, model, marks, onPick }: TimelineRowsProps): JSX.Element {
  const { rows, nodes, fault } = index.diagram;
  return (
    <ol class="timeline-rows" start={model.first} translate={false}>
      {model.rows.map(({ row, relation, isWrong }) => {
        const { at, node, label, effect } = rows[row] as DiagramRow;
        const name = nodes[node ?? -1]?.id;
        const showsTime = layout.hasTimes && (at !== rows[row - 1]?.at || relation === 'now');
        const reference = row === layout.tallRow ? `Correct code: ${fault?.should ?? ''}` : undefined;
        return (
          <li
            key={row}
            class={`is-${relation}${isWrong ? ' is-wrong' : ''}`}
            aria-current={relation === 'now' ? 'step' : undefined}
            onClick={() => onPick(row)}
          >
            <p class="timeline-text" title={`${at} ms: ${[name, label, effect].filter(Boolean).join(' · ')}`}>
              <span class="event-number">{numberOf(rows[row])}</span>{' '}
              {marks && <span class="event-code">{marks.has(row) && <CodeSymbol />}</span>}{' '}
              <span class="timeline-time">{showsTime && `${at} ms`}</span>{' '}
              <span class={name === undefined ? 'timeline-event is-remark' : 'timeline-event'}>
                {name !== undefined && <b>{name}</b>} {label}
              </span>{' '}
              {effect !== undefined && <span class="timeline-effect">{effect}</span>}
            </p>
            {reference && (
              <p class="timeline-reference" title={reference}>
                <span>{reference}</span>
              </p>
            )}
          </li>
        );
      })}
    </ol>
  );
}

/** Returns the number by which reports name a row's event, such as `#5`, or nothing if it has none. */
export function numberOf(row: DiagramRow | undefined): string {
  return row?.number === undefined ? '' : `#${row.number}`;
}
