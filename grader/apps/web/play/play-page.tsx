import { render, type JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { PlaySetup } from '../../../learning/play/play-setup.ts';
import { useChanges } from '../cluster/hooks.ts';
import { EngineThread } from './engine-thread.ts';
import { savedRunOf } from './open-run.ts';
import { PlayAddress } from './play-address.ts';
import type { PlayHost } from './play-host.ts';
import { PlaySession } from './play-session.ts';
import { PlayView } from './play-view.tsx';
import { hintCountOf, PuzzlePanel } from './puzzle-panel.tsx';
import { useRunSaver } from './save-run.tsx';
import { readHintCount, rememberSettings, writeHintCount } from './tab-memory.ts';

const STORE_INTERVAL_MS = 10_000;

/** Fills `container` with a cluster or a puzzle that has the whole page: its keys, and its address. */
export function showPlayPage(container: Element, setup: PlaySetup, engineScript: string, host: PlayHost): void {
  const findsCauses = setup.puzzle ? host.explainsPuzzles : setup.runsLearnerCode;
  const session = new PlaySession(new EngineThread(engineScript), findsCauses);
  if (!setup.puzzle) rememberSettings(session, setup.task);
  container.classList.add('play-page');
  container.replaceChildren();
  render(<PlayPage setup={setup} session={session} address={new PlayAddress(setup, session)} host={host} />, container);
}

interface PlayPageProps {
  readonly setup: PlaySetup;
  readonly session: PlaySession;
  readonly address: PlayAddress;
  readonly host: PlayHost;
}

function PlayPage({ setup, session, address, host }: PlayPageProps): JSX.Element {
  const { playback } = session;
  const { puzzle } = setup;
  useChanges(playback);
  const [notice, setNotice] = useState<{ readonly position: string; readonly message: string }>();
  const [hintCount, setHintCount] = useState(() => (puzzle ? readHintCount(puzzle.name) : 0));
  const saver = useRunSaver(session, () => savedRunOf(setup, address.startingPoint, session.schedule), host.replayLead);

  useEffect(() => {
    const load = async (): Promise<void> => {
      const message = await address.load(host.adviceForDamagedRun);
      if (message !== undefined) setNotice({ position: playback.position, message });
    };
    session.onAction = () => void address.store();
    addEventListener('hashchange', () =>
      document.getElementById(location.hash.slice(1)) ? address.restore() : void load(),
    );
    addEventListener('keydown', (event) => {
      if (!(event.ctrlKey || event.metaKey) || event.key !== 's') return;
      event.preventDefault();
      void saver.save();
    });
    // Encoding a long run takes too long for every frame.
    playback.subscribe(() => {
      if (!playback.isMoving || !playback.hasNext || session.problem) void address.store();
    });
    // Without random faults, a run goes the same way again after the last action.
    setInterval(() => void (session.workload.hasFaults && address.store()), STORE_INTERVAL_MS);
    void load();
  }, []);

  const hint = (): void => {
    if (!puzzle || hintCount >= hintCountOf(puzzle)) return;
    setHintCount(hintCount + 1);
    writeHintCount(puzzle.name, hintCount + 1);
  };
  return (
    <>
      {puzzle && (
        <PuzzlePanel
          puzzle={puzzle}
          session={session}
          host={host}
          encodedRun={address.encodedRun}
          hintCount={hintCount}
          onHint={hint}
        />
      )}
      <PlayView
        session={session}
        setup={setup}
        failed={address.startingPoint.failed}
        linkToElective={host.linkToElective}
        ownsPageKeys
        keys={puzzle ? { '?': hint } : {}}
        notice={notice?.position === playback.position ? <p>{notice.message}</p> : undefined}
        saveNotice={saver.notice}
        onStartOver={() => void address.startOver()}
        onPreviousRun={address.hasPreviousRun ? () => void address.returnToPreviousRun() : undefined}
      >
        <button type="button" class="cluster-link" aria-keyshortcuts="Control+S" onClick={() => void saver.save()}>
          Save run
        </button>
      </PlayView>
    </>
  );
}
