import { engineSetupOf, learnerModulesSource, type LearnerCode, type PlaySetup } from '../../../play/play-setup.ts';
import type { Task } from '../../../results/model.ts';
import { shortId } from '../../../workbook/task-id.ts';
import { EngineThread } from '../../play/engine-thread.ts';
import { PlayController } from '../../play/play-controller.ts';
import type { PlayHost } from '../../play/play-host.ts';
import { html } from '../../viewer/elements.ts';
import { fetchPacked } from '../assets.ts';
import { link, pageUrl, type AppPage } from '../study/app-page.ts';
import { ENGINE_ASSET, ENGINE_GLOBAL } from './play-data.ts';

/** Starts the engine on the code, and fills the page with the cluster below a bar of `barItems`. */
export async function showCluster(
  page: AppPage,
  task: Task,
  code: LearnerCode,
  setup: PlaySetup,
  barItems: readonly HTMLElement[],
): Promise<void> {
  const engine = await fetchPacked(ENGINE_ASSET);
  // The engine comes first, because it removes the worker's storage and network APIs.
  const script = `${engine}\n${ENGINE_GLOBAL}.start(${JSON.stringify(engineSetupOf(task, code))}, ${learnerModulesSource(code)}, ${ENGINE_GLOBAL}.references);`;
  const container = html('div');
  page.app.replaceChildren(html('div', { class: 'play-bar' }, barItems), html('div', { class: 'play' }, container));
  new PlayController(setup, new EngineThread(script), siteHost(page, task, container)).begin();
}

function siteHost({ workspace }: AppPage, { id: task }: Task, container: Element): PlayHost {
  return {
    container,
    adviceAfterFailure:
      'Undo to try a different step. This page’s address holds the run, so you can play it again after you change your code.',
    adviceForDamagedRun: 'Check that you copied the whole address, or play from the start.',
    savedNotice: () =>
      html('p', {}, [
        'Saved as run.json. To return to this run, bookmark this page. If you have installed the workbook, you can also replay the file in a terminal: ',
        html('code', {}, `npx grade replay ${shortId(task)} --schedule run.json`),
      ]),
    explainsPuzzles: true,
    bestStepCount: (name) => workspace.bestSteps({ task, name }),
    saveBest: (name, steps) => workspace.saveSolved({ task, name }, steps),
    afterSolving: () => [html('p', {}, link('Choose another puzzle', pageUrl('puzzles')))],
  };
}
