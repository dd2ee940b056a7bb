import { parOf, type PuzzleWay } from '../../../workbook/puzzle.ts';
import { shortId } from '../../../workbook/task-id.ts';
import { chosenTasks } from '../../actions/chosen-tasks.ts';
import type { AddCommand } from '../../session.ts';
import '../../../protocols/index.ts';

export const addDevPuzzles: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'puzzles [tasks..]',
    'Find a short way to break each puzzle that has none yet',
    (command) =>
      command
        .positional('tasks', { type: 'string', array: true, default: ['all'], describe: 'As for grade' })
        .option('again', { type: 'boolean', default: false, describe: 'Search for those that have one, too' })
        .example([
          ['$0 dev puzzles task-05', 'After a puzzle was added to mutants.ts'],
          ['$0 dev puzzles --again', 'After the protocol or the rules have changed'],
        ]),
    async (args) => {
      const { root, terminal } = session;
      // With the compiler, which no other command should wait for.
      const [{ findWay }, { openPlanted }, { plannedPuzzles, readWays, writeWays }] = await Promise.all([
        import('../../../authoring/find-way.ts'),
        import('../../../authoring/open-planted.ts'),
        import('../../../authoring/puzzles.ts'),
      ]);
      let missing = 0;
      for (const { id, manifest } of await chosenTasks(session, args.tasks.map(String))) {
        const planned = await plannedPuzzles(root, id);
        if (planned.length === 0) continue;
        const known = await readWays(root, id);
        const ways: Record<string, PuzzleWay> = {};
        for (const { plan, code } of planned) {
          const way =
            (!args.again && known[plan.name]) ||
            (await findWay({ ...plan, part: manifest.part, open: await openPlanted(root, manifest.part, code) }));
          if (way) ways[plan.name] = way;
          else missing++;
          terminal.print([
            `${shortId(id)}  ${plan.name}: ${way ? `par ${parOf(way)}` : 'no way was found. Begin it nearer to the break, by `setup`, or leave it out.'}`,
          ]);
        }
        await writeWays(root, id, ways);
      }
      finish(missing > 0 ? 1 : 0);
    },
  );
