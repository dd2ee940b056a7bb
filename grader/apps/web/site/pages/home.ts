import { describeLoadFailure } from '../assets.ts';
import { loadCluster } from '../scenes/load-cluster.ts';
import { openWorkspace } from '../storage/workspace.ts';

async function showCluster(container: HTMLElement): Promise<void> {
  try {
    const [{ showHomeCluster }, engineScript] = await Promise.all([
      import('../home/show-home-cluster.tsx'),
      loadCluster(),
    ]);
    await showHomeCluster(container, engineScript);
  } catch {
    container.firstElementChild?.replaceChildren(describeLoadFailure('The cluster'));
  }
}

const cluster = document.getElementById('home-cluster');
if (cluster) void showCluster(cluster);

const workspace = await openWorkspace();

async function showProgress(): Promise<void> {
  // The page already shows a newcomer's progress, so a first visit needs no code for it.
  if (Object.keys({ ...workspace.sources(), ...workspace.progress() }).length === 0) return;
  await (await import('../home/show-progress.ts')).showProgress(workspace);
}

async function showRecord(): Promise<void> {
  // The record needs all questions, which only a learner who has practised should have to load.
  if (!workspace.hasPractised()) return;
  await (await import('../home/show-record.ts')).showRecord(workspace);
}

workspace.subscribe(({ kind }) => void Promise.all([showProgress(), kind === 'records' && showRecord()]));
// The Back button can restore the page as it was before a grading.
addEventListener('pageshow', ({ persisted }) => persisted && void showProgress());
await Promise.all([showProgress(), showRecord()]);
