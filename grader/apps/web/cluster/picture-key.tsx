import type { JSX } from 'preact';
import { CodeSymbol } from './code-marks.tsx';

/** Explains the ring's symbols and the slider's marks. The grid has its own legend. */
export function PictureKey(): JSX.Element {
  const mark = (kind: string): JSX.Element => <span class={`time-mark is-${kind}`} />;
  const items: readonly (readonly [symbol: JSX.Element, meaning: string])[] = [
    [
      <span class="key-node is-filled era-1" />,
      "A leader, primary or round's proposer. Each term, ballot, view or round has its own colour.",
    ],
    [<span class="key-node has-arc era-1" />, 'The arc is a timeout. When it has shrunk to nothing, the timer fires.'],
    [<span class="key-node has-halo era-1" />, 'The node that the sentence is about.'],
    [<span class="ring-writing">writing</span>, 'A write to disk has begun. What the node sends after it must wait.'],
    [
      <span class="ring-message is-value era-1">entry</span>,
      'A message with entries or a value. Other messages are outlined.',
    ],
    [<span class="ring-message is-dot era-1" />, 'A heartbeat, or any message if there is no room for its name.'],
    [
      <CodeSymbol />,
      'An event in which your code ran. The buttons with this symbol go to the previous or the next one.',
    ],
    [
      <>
        {mark('election')} {mark('crash')} {mark('links')}
      </>,
      'Above the slider: a new leader, a crash, a change of the links.',
    ],
    [
      <>
        {mark('cause')} {mark('failure')}
      </>,
      'Above the slider: where the code goes wrong, and the failure.',
    ],
  ];
  return (
    <div class="picture-key" tabIndex={0} role="group" aria-label="Key">
      {items.map(([symbol, meaning]) => (
        <p>
          <span aria-hidden="true">{symbol}</span> {meaning}
        </p>
      ))}
    </div>
  );
}
