import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Choice } from '../../../harness/cluster/schedule.ts';
import { leaderIn, nodeAt } from '../cluster/frame-node.ts';
import type { PlaySession } from './play-session.ts';
import type { Action } from '../../../learning/play/offered-actions.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';

/** The most common actions, which need no selection and don't stop the run. */
export function QuickActions({ session }: { readonly session: PlaySession }): JSX.Element {
  const { playback, status, workload } = session;
  const { index, cursor, timeMs } = playback;
  const { canRequest = false, canCrash = false, hasLeader = false, rotatesProposer = false } = status?.abilities ?? {};
  const nodes = index.diagram.nodes.map((_, node) => nodeAt(index, node, { row: cursor.row, timeMs }));
  const isOver = index.diagram.ending !== null && cursor.row === index.last;
  const leader = leaderIn(nodes);
  // The button keeps the protocol's word while nobody leads.
  const leaderRole = useRef('leader');
  if (leader) leaderRole.current = leader.role;
  const cutNodes = new Set(index.cutLinksAt(cursor.row).flat());
  const repairs = nodes.flatMap(({ id: node, condition }, i): readonly Choice[] => [
    ...(cutNodes.has(i) ? [{ do: 'heal', node } as const] : []),
    ...(condition === 'down' ? [{ do: 'restart', node } as const] : []),
  ]);
  const choose = (choices: readonly Choice[]): Action | false => choices.length > 0 && { do: 'choose', choices };
  const leaderCutCount = index.cutLinksAt(cursor.row).filter(([from]) => nodes[from] === leader).length;
  const canHitLeader = leader && (canCrash || leaderCutCount < nodes.filter(({ isClient }) => !isClient).length - 1);
  const button = (label: string, action: Action | false): JSX.Element => {
    const isDisabled = isOver || !action;
    const act = (): void => void (action && session.act(action));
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
      <div class="quick-buttons">
        {rotatesProposer
          ? button(
              'Crash the next proposer',
              nodes.some(({ condition }) => condition === 'up') && { do: 'crash-next-proposer' },
            )
          : hasLeader &&
            button(
              `${canCrash ? 'Crash' : 'Cut off'} the ${leaderRole.current}`,
              choose(canHitLeader ? [{ do: canCrash ? 'crash' : 'cut', node: leader.id }] : []),
            )}
        {button('Repair', choose(repairs))}
        {canRequest && button(TEXT.sendWrite, { do: 'request' })}
      </div>
      <div class="quick-toggles">
        {canRequest && toggle('Clients write', 'hasRequests')}
        {toggle('Random faults', 'hasFaults')}
      </div>
    </>
  );
}
