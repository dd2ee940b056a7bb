import type { JSX } from 'preact';
import type { PathView } from '../../report/views/path-view.ts';

/** Lists the lines of the chosen event, on a page without an editor. */
export function PathPanel({ path }: { readonly path: PathView | undefined }): JSX.Element {
  return (
    <section class="path-panel" tabIndex={0} aria-label="Your code in this event">
      <p>
        <b>{path?.title ?? 'Pause at an event to see what your code did.'}</b>
      </p>
      {path?.rows.map(({ gutter, indent, text, note }) => (
        <div translate={false}>
          <code>{`${gutter.slice(2)} ${indent}${text}`}</code> {note !== '' && <span>← {note}</span>}
        </div>
      ))}
      {path?.isShortened && <p>The middle of this long path is left out.</p>}
    </section>
  );
}
