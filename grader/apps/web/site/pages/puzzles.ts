import { isPuzzleSuggested } from '../../../../learning/progress/weak-spots.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { nextPuzzle, orderPuzzles, type PuzzleEntry } from '../../../../grading/workbook/puzzle.ts';
import { taskTitle } from '../../../../grading/workbook/task-names.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson } from '../assets.ts';
import { PLAY_INDEX_ASSET, type ListedPuzzle, type PlayIndex } from '../play/play-data.ts';
import { button, link, notice, pageUrl, startPage, type AppPage } from '../study/app-page.ts';

const GROUPS = {
  suggested: ['Suggested for you', 'These match a mistake in your code or a wrong quiz answer.'],
  easy: ['Easy', 'A few steps, and only the basics.'],
  medium: ['Medium', "More steps, or more of a protocol's rules."],
  hard: ['Hard', 'Long runs, or advanced protocols.'],
} as const;

startPage(async (page) => {
  const { puzzles } = await fetchJson<PlayIndex>(PLAY_INDEX_ASSET);
  if (puzzles.length === 0) return page.app.replaceChildren(notice(TEXT.noPuzzles));
  const render = (): void => page.app.replaceChildren(...renderPuzzles(page, puzzles));
  page.workspace.subscribe(({ kind }) => kind === 'records' && render());
  render();
});

function renderPuzzles(page: AppPage, puzzles: readonly ListedPuzzle[]): readonly HTMLElement[] {
  const practice = page.workspace.practice();
  const entries = orderPuzzles(puzzles, {
    bestSteps: page.workspace.bestSteps,
    isSuggested: (puzzle) => isPuzzleSuggested(practice, puzzle),
  });
  const next = nextPuzzle(entries);
  const solvedCount = entries.filter(({ bestSteps }) => bestSteps !== undefined).length;
  const groups = Object.entries(GROUPS).flatMap(([group, [title, description]]) => {
    const cards = entries
      .filter(({ isSuggested, difficulty }) => (isSuggested ? 'suggested' : difficulty) === group)
      .map((entry) => renderPuzzle(page, entry));
    const heading = html('div', {}, [html('h2', {}, title), html('p', { class: 'aside' }, description)]);
    return cards.length === 0 ? [] : [html('section', { class: 'puzzle-group' }, [heading, html('ul', {}, cards)])];
  });
  return [
    html(
      'p',
      { class: 'lead' },
      `Each puzzle is a cluster with a deliberate bug. You control the network, the timers and the crashes, and you win by making the cluster violate a rule. You don't need to write any code. ${TEXT.par}`,
    ),
    html('p', { class: 'actions puzzle-tally' }, [
      html('strong', {}, `${plural(puzzles.length, 'puzzle')}, ${solvedCount} solved.`),
      ...(next ? [button('Play the next puzzle', () => location.assign(puzzleUrl(next)), 'primary')] : []),
      link('Play your own cluster', pageUrl('play')),
    ]),
    ...groups,
  ];
}

function renderPuzzle({ tasks }: AppPage, { puzzle, bestSteps: best }: PuzzleEntry<ListedPuzzle>): HTMLElement {
  const task = tasks.find(({ id }) => id === puzzle.task);
  const { name, wrong, goal, par } = puzzle;
  return html('li', { class: best === undefined ? undefined : 'is-solved' }, [
    html('h3', {}, link(name, puzzleUrl(puzzle))),
    html('p', { class: 'score' }, best === undefined ? `Par ${par}` : `✓ Solved in ${best} · par ${par}`),
    html('p', {}, [wrong, ' ', html('strong', {}, goal)]),
    html('p', { class: 'aside' }, task ? taskTitle(task) : ''),
  ]);
}

function puzzleUrl({ task, name }: ListedPuzzle): URL {
  return pageUrl('play', { task, puzzle: name });
}
