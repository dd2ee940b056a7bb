import { parOf, type PuzzleSolution } from '../../../../grading/workbook/puzzle.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { resolveTasksOrEverything } from '../../actions/resolve-tasks.ts';
import { devTasksArgument } from '../../options.ts';
import type { AddCommand } from '../../command-context.ts';

/**
 * `grade dev puzzles`: finds and stores each puzzle's solution, the steps that make its buggy code violate an
 * invariant. The number of steps that the player needs in that solution is the puzzle's par.
 */
export const addDevPuzzles: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'puzzles [tasks..]',
    'Find a short solution for each puzzle that has none',
    (command) =>
      command
        .positional('tasks', devTasksArgument)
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
      const { root, terminal } = context;
      // Imported on demand because they load the compiler.
      const [{ solvePuzzle }, { loadMutant }, { readPlannedPuzzles, readPuzzleSolutions, writePuzzleSolutions }] =
        await Promise.all([
          import('../../../../teaching/authoring/solve-puzzle.ts'),
          import('../../../../teaching/authoring/load-mutant.ts'),
          import('../../../../teaching/authoring/puzzles.ts'),
        ]);
      let missing = 0;
      for (const { id, manifest } of await resolveTasksOrEverything(context, args.tasks.map(String))) {
        const planned = await readPlannedPuzzles(root, id);
        if (planned.length === 0) continue;
        const stored = await readPuzzleSolutions(root, id);
        const solutions: Record<string, PuzzleSolution> = {};
        for (const { plan, code } of planned) {
          const solution =
            (!args.again && stored[plan.name]) ||
            (await solvePuzzle({ ...plan, part: manifest.part, open: await loadMutant(root, manifest.part, code) }));
          if (solution) solutions[plan.name] = solution;
          else missing++;
          terminal.print([
            `${shortId(id)}  ${plan.name}: ${solution ? `par ${parOf(solution)}` : 'no solution found. Use `setup` to start closer to the violation, or remove the puzzle.'}`,
          ]);
        }
        await writePuzzleSolutions(root, id, solutions);
      }
      finish(missing > 0 ? 1 : 0);
    },
  );
