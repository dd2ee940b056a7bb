import type { Task } from '../../../results/model.ts';
import { plural } from '../../../support/plural.ts';
import { taskTitle } from '../../../workbook/task-title.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson } from '../assets.ts';
import { PLAY_INDEX_ASSET, type ListedPuzzle, type PlayIndex } from '../play/play-data.ts';
import { button, link, notice, pageUrl, startPage, type AppPage } from '../study/app-page.ts';
import { solvedTaskIds } from '../study/solved-tasks.ts';

startPage(async (page) => {
  const { puzzles } = await fetchJson<PlayIndex>(PLAY_INDEX_ASSET);
  if (puzzles.length === 0) return page.app.replaceChildren(notice('This workbook has no puzzles.'));
  const render = (): void => page.app.replaceChildren(...renderPuzzles(page, puzzles));
  page.workspace.subscribe(({ kind }) => kind === 'records' && render());
  render();
});

function renderPuzzles(page: AppPage, puzzles: readonly ListedPuzzle[]): readonly HTMLElement[] {
  const solvedTasks = solvedTaskIds(page);
  const unsolved = puzzles.filter((puzzle) => page.workspace.bestSteps(puzzle) === undefined);
  const renderTask = (task: Task): readonly HTMLElement[] => {
    const cards = puzzles.flatMap((puzzle) =>
      puzzle.task === task.id ? renderPuzzle(puzzle, page.workspace.bestSteps(puzzle)) : [],
    );
    const passed = task.manifest.withheldPoints === undefined ? '✓ Task solved' : '✓ Public tests pass';
    const state = solvedTasks.has(task.id) ? passed : '';
    const heading = html('div', {}, [html('h2', {}, taskTitle(task)), html('p', { class: 'aside' }, state)]);
    return cards.length === 0 ? [] : [html('section', { class: 'puzzle-group' }, [heading, html('ul', {}, cards)])];
  };
  return [
    html(
      'p',
      { class: 'lead' },
      'Each puzzle is a cluster with a deliberate bug. You control the network, the timers and the crashes, and you win by making the cluster violate a rule. Par is the length of the shortest known solution.',
    ),
    html('p', { class: 'actions puzzle-tally' }, [
      html('strong', {}, `${plural(puzzles.length, 'puzzle')}, ${puzzles.length - unsolved.length} solved.`),
      randomChoice(
        unsolved.filter(({ task }) => solvedTasks.has(task)),
        puzzles.some(({ task }) => solvedTasks.has(task)),
      ),
      link('Play your own cluster', pageUrl('play')),
    ]),
    ...page.tasks.flatMap(renderTask),
  ];
}

/** A puzzle gives away a mistake in its task, so the random one comes from the solved tasks. */
function randomChoice(eligible: readonly ListedPuzzle[], hasSolvedTask: boolean): HTMLElement {
  const puzzle = eligible[Math.floor(Math.random() * eligible.length)];
  if (puzzle) return button('Play a random puzzle', () => location.assign(puzzleUrl(puzzle)), 'primary');
  const reason = hasSolvedTask
    ? 'You have solved every puzzle for your completed tasks.'
    : 'A puzzle is best played after its task, but you can try any of them now.';
  return html('span', { class: 'count' }, reason);
}

function renderPuzzle(puzzle: ListedPuzzle, best: number | undefined): HTMLElement {
  const { name, wrong, goal, par } = puzzle;
  return html('li', { class: best === undefined ? undefined : 'is-solved' }, [
    html('h3', {}, link(name, puzzleUrl(puzzle))),
    html('p', { class: 'score' }, best === undefined ? `Par ${par}` : `✓ Solved in ${best} · par ${par}`),
    html('p', {}, [wrong, ' ', html('strong', {}, goal)]),
  ]);
}

function puzzleUrl({ task, name }: ListedPuzzle): URL {
  return pageUrl('play', { task, puzzle: name });
}
