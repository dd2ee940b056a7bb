import type { JSX } from 'preact';
import type { Choice } from '../../harness/cluster/schedule.ts';
import { leaderIn, nodeAt } from '../cluster/frame.ts';
import type { PlaySession } from './play-session.ts';

/** The most common actions, which need no selection and don't stop the run. */
export function QuickActions({ session }: { readonly session: PlaySession }): JSX.Element {
  const { playback, status, workload } = session;
  const { index, cursor, timeMs } = playback;
  const { canRequest = false, canCrash = false, hasLeader = false } = status?.abilities ?? {};
  const nodes = index.diagram.nodes.map((_, node) => nodeAt(index, node, { row: cursor.row, timeMs }));
  const isOver = index.diagram.ending !== null && cursor.row === index.last;
  const leader = leaderIn(nodes);
  const cutNodes = new Set(index.cutLinksAt(cursor.row).flat());
  const repairs = nodes.flatMap(({ id: node, condition }, i): readonly Choice[] => [
    ...(cutNodes.has(i) ? [{ do: 'heal', node } as const] : []),
    ...(condition === 'down' ? [{ do: 'restart', node } as const] : []),
  ]);
  const button = (label: string, choices: readonly Choice[] | 'request'): JSX.Element => {
    const isDisabled = isOver || choices.length === 0;
    const act = (): void => void session.act(choices === 'request' ? { do: 'request' } : { do: 'choose', choices });
    return (
      <button type="button" aria-disabled={isDisabled} onClick={isDisabled ? undefined : act}>
        {label}
      </button>
    );
  };
  const toggle = (label: string, setting: keyof typeof workload): JSX.Element => (
    <label>
      <input
        type="checkbox"
        checked={workload[setting]}
        onChange={({ currentTarget }) => void session.setWorkload({ ...workload, [setting]: currentTarget.checked })}
      />
      {label}
    </label>
  );
  return (
    <>
      {hasLeader &&
        button(
          `${canCrash ? 'Crash' : 'Cut off'} the ${leader?.role ?? 'leader'}`,
          leader ? [{ do: canCrash ? 'crash' : 'cut', node: leader.id }] : [],
        )}
      {button('Repair', repairs)}
      {canRequest && button('Send a write', 'request')}
      {canRequest && toggle('Clients write', 'hasRequests')}
      {toggle('Random faults', 'hasFaults')}
    </>
  );
}
