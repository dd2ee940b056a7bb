import { describeCommit, readCommittedDesigns } from '../../../authoring/committed-designs.ts';
import { RELEASED_DESIGNS_FOLDER, storeReleasedDesigns } from '../../../workbook/released-designs.ts';
import { exitCodes } from '../../../results/exit-code.ts';
import { plural } from '../../../support/plural.ts';
import type { AddCommand } from '../../session.ts';

/** `grade dev store-solutions`: keeps a release's solutions, which courses' mutants may quote. */
export const addDevStoreSolutions: AddCommand = (yargs, { root, terminal }, finish) =>
  yargs.command(
    'store-solutions <commit>',
    "Store a release's solutions, so that mutants of them still apply after a rewrite",
    (command) =>
      command
        .positional('commit', {
          type: 'string',
          demandOption: true,
          describe: 'A Git commit or tag; store the oldest release first, because stored texts keep their place',
        })
        .example([['$0 dev store-solutions HEAD', 'Store the solutions of the last commit']]),
    async ({ commit }) => {
      const designs = await readCommittedDesigns(root, commit);
      const added = await storeReleasedDesigns(root, await describeCommit(root, commit), designs);
      terminal.print([
        `${commit} has ${plural(designs.size, 'solution')}: ${added} added, ${designs.size - added} already stored.`,
        ...(added > 0 ? [`Commit ${RELEASED_DESIGNS_FOLDER}.`] : []),
      ]);
      finish(exitCodes.passed);
    },
  );
