import { parOf, type PuzzleWay } from '../../../workbook/puzzle.ts';
import { shortId } from '../../../workbook/task-id.ts';
import { chosenTasks } from '../../actions/chosen-tasks.ts';
import type { AddCommand } from '../../session.ts';
import '../../../protocols/index.ts';

export const addDevPuzzles: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'puzzles [tasks..]',
    'Find a short solution for each puzzle that has none',
    (command) =>
      command
        .positional('tasks', {
          type: 'string',
          array: true,
          default: ['all'],
          describe: 'Task numbers, names or folders, or `all`',
        })
        .option('again', {
          type: 'boolean',
          default: false,
          describe: 'Also search for puzzles that already have a solution',
        })
        .example([
          ['$0 dev puzzles task-05', 'Solve a puzzle newly added to mutants.ts'],
          ['$0 dev puzzles --again', 'Solve all puzzles again after the protocol or rules change'],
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
            `${shortId(id)}  ${plan.name}: ${way ? `par ${parOf(way)}` : 'no solution found. Use `setup` to start closer to the violation, or remove the puzzle.'}`,
          ]);
        }
        await writeWays(root, id, ways);
      }
      finish(missing > 0 ? 1 : 0);
    },
  );
