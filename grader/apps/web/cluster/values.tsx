import type { JSX } from 'preact';
import type { DiagramValue } from '../../../harness/protocol/diagram-adapter.ts';
import { eraClass } from '../../../learning/report/diagram/era-class.ts';

/** Shows text, or a list of cells in the colours of their eras. */
export function Value({ value }: { readonly value: DiagramValue | undefined }): JSX.Element {
  if (typeof value !== 'object') return <>{value}</>;
  return (
    <>
      {value.map(({ text, era }) => (
        <>
          <span class={`era-cell ${eraClass(era)}`}>{text}</span>{' '}
        </>
      ))}
    </>
  );
}

export type Fact = readonly [label: string, text: string | undefined];

export function Facts({ facts }: { readonly facts: readonly Fact[] }): JSX.Element | null {
  const known = facts.filter(([, text]) => text !== undefined);
  if (known.length === 0) return null;
  return (
    <dl class="cluster-facts">
      {known.map(([label, text]) => (
        <div>
          <dt>{label}</dt>
          <dd translate={false}>{text}</dd>
        </div>
      ))}
    </dl>
  );
}
