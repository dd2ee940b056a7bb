import type { JSX } from 'preact';
import type { PlaySession, SessionProblem } from './play-session.ts';
import { explainStandstill } from '../../../learning/play/progress-monitor.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import type { PlayHost } from './play-host.ts';

/** In simulated milliseconds. */
const REFUSAL_SHOWN_MS = 50;

/** Returns a notice about an error, a refused request, a stopped clock or a limit. */
export function sessionNotice(session: PlaySession): JSX.Element | undefined {
  const { problem, status, playback } = session;
  if (problem?.kind === 'missing-feature') return <p>{problem.message}</p>;
  if (problem)
    return (
      <p class="cluster-wrong">
        {describeProblem(problem)}{' '}
        {problem.kind === 'hang' && (
          <button type="button" onClick={() => session.skipHungStep()}>
            {problem.step ? 'Undo this step' : 'Stop'}
          </button>
        )}
      </p>
    );
  const sinceRefusal = playback.timeMs - (session.refusedRequestAt ?? Infinity);
  if (sinceRefusal >= 0 && sinceRefusal < REFUSAL_SHOWN_MS)
    return <p>Nothing was sent, because every client is still waiting for a reply, or every server is down.</p>;
  if (!session.hasClock && playback.cursor.row === playback.firstRow && !playback.hasNext)
    return (
      <p>The clock stands still, so nothing happens until you choose it. Click a node to see what it can do next.</p>
    );
  if (!session.hasClock || !status || playback.hasNext || playback.isFinished) return undefined;
  if (status.limitReached === 'messages')
    return (
      <p>The run has stopped, because too many messages are on their way. Does each message cause several more?</p>
    );
  if (status.limitReached === 'steps')
    return <p>This run is as long as a run can be. You can still look back, or start over.</p>;
  return undefined;
}

/** Returns a notice about why the run makes no progress, if the cursor is at its end. */
export function standstillNotice(
  { status, playback, workload, hasClock }: PlaySession,
  runsLearnerCode: boolean,
  linkToElective: PlayHost['linkToElective'] | undefined,
): JSX.Element | undefined {
  if (!status || !hasClock || playback.isFinished || playback.cursor.row < playback.index.last) return undefined;
  const { standstill, abilities } = status;
  if (!standstill)
    return playback.hasNext ? undefined : (
      <p>No message or timer is left. Press {abilities.canRequest ? TEXT.sendWrite : TEXT.startOver}.</p>
    );
  const obstacle = standstill.precedesFaults ? undefined : standstill.obstacle;
  // Random faults are repaired before anyone could read about them.
  if (workload.hasFaults && obstacle && !obstacle.isPermanent) return undefined;
  return (
    <p class="cluster-standstill">
      {explainStandstill(standstill, { runsLearnerCode, hasRandomFaults: workload.hasFaults })}{' '}
      {obstacle?.elective !== undefined && linkToElective?.(obstacle.elective)}
    </p>
  );
}

function describeProblem(problem: SessionProblem): string {
  if (problem.kind !== 'hang')
    return problem.kind === 'load'
      ? `Your file can't be loaded: ${problem.message}`
      : `The simulator failed: ${problem.message}. Reload the page.`;
  const { step } = problem;
  return `${step ? `${step.node ?? 'A server'}'s code hangs in the next step` : 'Your file hangs while it loads'}. ${TEXT.infiniteLoop}`;
}
