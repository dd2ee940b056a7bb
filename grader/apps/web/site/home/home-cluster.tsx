import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { PlayView, type PlayViewProps } from '../../play/play-view.tsx';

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
