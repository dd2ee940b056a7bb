import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { PlayedRun } from '../../../learning/progress/played-run.ts';
import { useChanges } from '../cluster/hooks.ts';
import { html } from '../viewer/elements.ts';
import { encodeFragment } from './fragment.ts';
import type { PlaySession } from './play-session.ts';
import { ReplayCommand } from './replay-command.tsx';

const HASH_PREFIX_LENGTH = 12;
/** On Windows, `npx` runs in cmd.exe, which takes 8,191 characters. */
const ENCODED_LENGTH_MAX = 7500;

interface SavedRun {
  readonly position: string;
  readonly task: string;
  readonly file: string;
  readonly encoded: string;
}

export interface RunSaver {
  /** Pauses the run and downloads it. */
  readonly save: () => Promise<void>;
  /** Says how to replay the saved run, until the cursor moves. */
  readonly notice: JSX.Element | undefined;
}

/** `replayLead` introduces the command that replays the run. */
export function useRunSaver(session: PlaySession, currentRun: () => PlayedRun, replayLead: string): RunSaver {
  const { playback } = session;
  useChanges(playback);
  const [saved, setSaved] = useState<SavedRun>();
  const save = async (): Promise<void> => {
    playback.pause();
    await session.settle();
    const { position } = playback;
    const run = currentRun();
    const text = JSON.stringify(run);
    // A browser renames a download whose name is taken, and the command would then replay the earlier run.
    const file = `${shortId(run.task)}-run-${session.status?.hash.slice(0, HASH_PREFIX_LENGTH)}.json`;
    download(file, `${text}\n`);
    setSaved({ position, task: run.task, file, encoded: await encodeFragment(text) });
  };
  const isShown = saved?.position === playback.position;
  return { save, notice: isShown ? <SaveNotice key={saved} saved={saved} replayLead={replayLead} /> : undefined };
}

/** The command contains the run if it can, because a page can't know where its download is. */
function SaveNotice({ saved, replayLead }: { readonly saved: SavedRun; readonly replayLead: string }): JSX.Element {
  const { task, file, encoded } = saved;
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    element.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const needsFile = encoded.length > ENCODED_LENGTH_MAX;
  return (
    <div ref={element} class="save-notice">
      <p>
        Saved as <code translate={false}>{file}</code>. {replayLead}
      </p>
      <ReplayCommand task={task} run={needsFile ? `~/Downloads/${file}` : encoded} />
      {needsFile && <p>If your browser saved the file in another folder, change the path.</p>}
    </div>
  );
}

function download(name: string, json: string): void {
  const url = URL.createObjectURL(new Blob([json], { type: 'application/json' }));
  html('a', { href: url, download: name }).click();
  URL.revokeObjectURL(url);
}
