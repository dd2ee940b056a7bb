import type { JSX } from 'preact';
import type { Hunk } from '../../../base/text/line-diff.ts';
import { DIFF_SIGNS } from './diff-signs.ts';

export function DiffListing({
  hunks,
  label,
}: {
  readonly hunks: readonly Hunk[];
  readonly label: string;
}): JSX.Element {
  return (
    <pre class="diff-listing" tabIndex={0} role="region" aria-label={label} translate={false}>
      {hunks.map(renderHunk)}
    </pre>
  );
}

function renderHunk({ lines }: Hunk): JSX.Element {
  return (
    <code>
      {lines.map(({ of, text }) => (
        <span class={`of-${of}`}>{`${DIFF_SIGNS[of]} ${text}\n`}</span>
      ))}
    </code>
  );
}
