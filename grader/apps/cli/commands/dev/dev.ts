import { addDevCheck } from './dev-check.ts';
import { addDevMistake } from './dev-mistake.ts';
import { addDevNew } from './dev-new.ts';
import { addDevOutcomes } from './dev-outcomes.ts';
import { addDevPuzzles } from './dev-puzzles.ts';
import { addDevStarters } from './dev-starters.ts';
import type { AddCommand } from '../../command-context.ts';

/** The subcommands of `grade dev`, for workbook authors. */
const commands: readonly AddCommand[] = [
  addDevMistake,
  addDevCheck,
  addDevStarters,
  addDevOutcomes,
  addDevPuzzles,
  addDevNew,
];

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command('dev', 'Tools for workbook authors', (dev) => {
    for (const add of commands) add(dev, context, finish);
    return dev.demandCommand(1, 'Name a command, such as `npx grade dev check`.').strictCommands().recommendCommands();
  });
