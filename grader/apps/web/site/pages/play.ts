import { plural } from '../../../../base/text/grammar.ts';
import { taskTitle } from '../../../../grading/workbook/task-names.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson } from '../assets.ts';
import { PLAY_INDEX_ASSET, type PlayIndex } from '../play/play-data.ts';
import {
  backToTask,
  findTask,
  link,
  notice,
  pageUrl,
  setHeading,
  startPage,
  taskLinks,
  unknownTaskNotice,
} from '../study/app-page.ts';

startPage(async (page) => {
  const { app, tasks, query } = page;
  const index = await fetchJson<PlayIndex>(PLAY_INDEX_ASSET);
  const [name, puzzleName] = [query.get('task'), query.get('puzzle')];
  const puzzle = index.puzzles.find((one) => one.name === puzzleName);
  const task = findTask(tasks, puzzle?.task ?? name);
  const allPuzzles = link('See all puzzles', pageUrl('puzzles'));
  if (puzzleName !== null && !puzzle)
    return app.replaceChildren(notice(`This workbook has no puzzle “${puzzleName}”.`, [allPuzzles]));

  if (task && index.tasks.includes(task.id)) {
    setHeading(puzzle ? `Puzzle: ${puzzle.name}` : `Play: ${task.manifest.title}`);
    // Imported on demand because it loads every protocol.
    const { openOwnCluster, openPuzzle } = await import('../play/open-cluster.ts');
    return puzzle ? openPuzzle(page, task, puzzle.name) : openOwnCluster(page, task);
  }

  const reason = task
    ? notice(`“${taskTitle(task)}” ${TEXT.cannotBePlayed} Choose a task below.`, [backToTask(task)])
    : name !== null && unknownTaskNotice(name);
  app.replaceChildren(
    ...(reason ? [reason] : []),
    html('p', { class: 'lead' }, [
      "Watch your servers run in the browser, and break the cluster by hand: crash a server, cut a link or drop a message. If you haven't written a task yet, its reference solution plays. ",
      allPuzzles,
    ]),
    taskLinks(
      'play',
      tasks.filter(({ id }) => index.tasks.includes(id)),
      ({ id }) => {
        const count = index.puzzles.filter((one) => one.task === id).length;
        return count === 0 ? '' : plural(count, 'puzzle');
      },
    ),
  );
});
