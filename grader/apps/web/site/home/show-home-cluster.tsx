import { render, type JSX } from 'preact';
import { useState } from 'preact/hooks';
import { prefersReducedMotion } from '../../cluster/hooks.ts';
import { EngineThread } from '../../play/engine-thread.ts';
import { PlaySession } from '../../play/play-session.ts';
import { PlayView, type PlayViewProps } from '../../play/play-view.tsx';
import { startSteps } from '../scenes/raft-cluster.ts';

const SERVER_COUNT = 5;
/** By this simulated time, a leader has committed a few entries. */
const OPENING_MS = 400;

/** Fills `container` with a running cluster of the reference Raft. Throws if it can't. */
export async function showHomeCluster(container: Element, engineScript: string): Promise<void> {
  const session = new PlaySession(new EngineThread(engineScript), false);
  const { playback } = session;
  let isStarting = false;
  const start = async (): Promise<void> => {
    if (isStarting) return;
    isStarting = true;
    const schedule = startSteps(SERVER_COUNT);
    await session.open({
      runSetup: { servers: SERVER_COUNT },
      hasClock: true,
      schedule,
      fixedStepCount: schedule.length,
    });
    await session.advance(OPENING_MS);
    isStarting = false;
    if (!prefersReducedMotion()) playback.run();
  };
  await start();
  if (session.problem) throw new Error('The simulator failed.');
  playback.subscribe(() => {
    if (session.status?.limitReached && playback.isRunning && !playback.hasNext) void start();
  });
  container.replaceChildren();
  render(<HomeCluster session={session} onStartOver={() => void start()} />, container);
}

const REFERENCE = { runsLearnerCode: false };

/** Explains a running cluster to a newcomer. Its style sheet hides most controls and numbers until they are asked for. */
export function HomeCluster({ session, onStartOver }: Pick<PlayViewProps, 'session' | 'onStartOver'>): JSX.Element {
  const [isSimple, setSimple] = useState(true);
  return (
    <div class={`home-cluster${isSimple ? ' is-simple' : ''}`}>
      <p class="home-explanation" hidden={!isSimple}>
        The <b>leader</b> copies each client's write to the <b>followers</b>. Each row is a server's log. Crash the
        leader: the others elect a new one, and keep every confirmed write.
      </p>
      <PlayView session={session} setup={REFERENCE} onStartOver={onStartOver}>
        <button type="button" class="cluster-link home-more" onClick={() => setSimple(!isSimple)}>
          {isSimple ? 'More controls' : 'Fewer controls'}
        </button>
      </PlayView>
    </div>
  );
}
