import type { LearnerCode, PlaySetup } from '../../../../learning/play/play-setup.ts';
import type { Task } from '../../../../grading/results/model.ts';
import type { PlayHost } from '../../play/play-host.ts';
import { showPlayPage } from '../../play/play-page.tsx';
import { html } from '../../viewer/elements.ts';
import { pageUrl, type AppPage } from '../study/app-page.ts';
import { engineScriptFor } from './engine-script.ts';
import { electiveLink } from './elective-link.tsx';
import { REPLAY_LEAD } from './replay-lead.ts';

/** Starts the engine on the code, and fills the page with the cluster below a bar of `barItems`. */
export async function showCluster(
  page: AppPage,
  task: Task,
  code: LearnerCode,
  setup: PlaySetup,
  barItems: readonly HTMLElement[],
): Promise<void> {
  const script = await engineScriptFor(task, code);
  const container = html('div');
  page.app.replaceChildren(html('div', { class: 'play-bar' }, barItems), container);
  showPlayPage(container, setup, script, siteHost(page, task));
}

function siteHost({ book, workspace }: AppPage, { id: task }: Task): PlayHost {
  return {
    adviceForDamagedRun: 'Check that you copied the whole address, or play from the start.',
    replayLead: `To return to this run, bookmark this page. ${REPLAY_LEAD}`,
    linkToElective: (id) => electiveLink(book, id),
    explainsPuzzles: true,
    bestStepCount: (name) => workspace.bestSteps({ task, name }),
    saveBest: (name, steps) => workspace.saveSolved({ task, name }, steps),
    afterSolving: () => (
      <p>
        <a href={pageUrl('puzzles').href}>Choose another puzzle</a>
      </p>
    ),
  };
}
