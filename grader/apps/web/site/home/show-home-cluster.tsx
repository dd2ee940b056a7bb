import { render } from 'preact';
import { prefersReducedMotion } from '../../cluster/hooks.ts';
import { EngineThread } from '../../play/engine-thread.ts';
import { PlaySession } from '../../play/play-session.ts';
import { startSteps } from '../scenes/raft-cluster.ts';
import { HomeCluster } from './home-cluster.tsx';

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
