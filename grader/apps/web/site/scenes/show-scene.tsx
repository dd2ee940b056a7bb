import { render, type JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { ClusterView } from '../../cluster/cluster-view.tsx';
import { useChanges } from '../../cluster/hooks.ts';
import type { Playback } from '../../cluster/playback.ts';
import { EngineThread } from '../../play/engine-thread.ts';
import { PlaySession } from '../../play/play-session.ts';
import { sessionNotice } from '../../play/session-notice.tsx';
import { SceneGuide } from './scene-guide.ts';
import { SCENES } from './scenes.ts';
import { clusterStateAt } from './scene.ts';

const AWAY = 'You have left the guided run. Explore as you like: click a server, a link or a message.';

/** The playback of the scene that the reader started last. */
let active: Playback | undefined;

/** Fills `container` with the scene of this name, paused at its first beat. Throws if it can't. */
export async function showScene(container: Element, name: string, engineScript: string): Promise<void> {
  const scene = SCENES[name];
  if (!scene) throw new Error(`There is no scene “${name}”.`);
  const guide = await SceneGuide.open(scene, new PlaySession(new EngineThread(engineScript), false));
  const { playback } = guide.session;
  playback.subscribe(() => {
    if (!playback.isRunning || active === playback) return;
    active?.pause();
    active = playback;
  });
  container.replaceChildren();
  render(<SceneView guide={guide} />, container);
}

interface SceneProps {
  readonly guide: SceneGuide;
}

function SceneView({ guide }: SceneProps): JSX.Element {
  const { scene, session } = guide;
  useChanges(session.playback);
  const { index, cursor } = session.playback;
  return (
    <>
      <GuidePanel guide={guide} />
      <ClusterView
        playback={session.playback}
        label={`${scene.title}: cluster`}
        client={guide.phase === 'away' ? undefined : scene.client?.(clusterStateAt(index, cursor.row))}
        menuOf={session.menuOf}
        notice={
          <div class="cluster-notice" role="status">
            {sessionNotice(session)}
          </div>
        }
      />
    </>
  );
}

function GuidePanel({ guide }: SceneProps): JSX.Element {
  const { scene, beat, beatNumber, phase } = guide;
  const [label, action] = mainButtonOf(guide);
  const mainButton = useRef<HTMLButtonElement>(null);
  const returnTo = (number: number): void => {
    mainButton.current?.focus();
    void guide.returnTo(number);
  };
  return (
    <div class="scene-guide" data-phase={phase} role="group" aria-label={scene.title}>
      <p class="scene-title">
        <b>{scene.title}</b> {beatNumber} of {scene.beats.length}
      </p>
      <p class="scene-text" aria-live="polite">
        {{ paused: beat.text, playing: beat.next?.meanwhile, away: AWAY, returning: '' }[phase]}
      </p>
      <div class="scene-buttons">
        <button ref={mainButton} type="button" class="scene-next" aria-disabled={!action} onClick={action}>
          {label}
        </button>
        {phase !== 'away' && beatNumber > 1 && (
          <button
            type="button"
            class="cluster-link"
            onClick={() => returnTo(phase === 'playing' ? beatNumber : beatNumber - 1)}
          >
            Previous
          </button>
        )}
        {(phase === 'away' || (beatNumber > 1 && beat.next)) && (
          <button type="button" class="cluster-link" onClick={() => returnTo(1)}>
            {TEXT.startOver}
          </button>
        )}
      </div>
    </div>
  );
}

/** One button serves every phase, so that it keeps the keyboard's focus. */
function mainButtonOf(guide: SceneGuide): readonly [label: string, action?: () => void] {
  const { beat, beatNumber, phase, session } = guide;
  const proceed = (): void => void guide.proceed();
  if (phase === 'returning') return ['Going back…'];
  if (phase === 'away') return [`Back to step ${beatNumber}`, () => void guide.returnTo(beatNumber)];
  if (!beat.next) return [TEXT.startOver, () => void guide.returnTo(1)];
  if (phase === 'paused') return [beat.next.label, proceed];
  return session.playback.isPaused ? ['Continue', proceed] : ['Running…'];
}
