import { readComparisons } from '../../../learning/study/comparison.ts';
import { isComparisonGuess, searchComparisons } from '../../../learning/study/search-comparisons.ts';
import { comparisonLines, comparisonListLines } from '../../../learning/report/terminal/study/comparison-lines.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { jsonComparisons } from '../../../learning/report/json-study.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { readGlossaryNames } from '../../../learning/study/glossary.ts';
import { lookUp, withClosestAnswers } from '../actions/look-up.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'compare [topic..]',
    'Compare protocols and guarantees, or list the comparisons',
    (command) =>
      command
        .positional('topic', {
          type: 'string',
          array: true,
          default: [] as string[],
          describe: 'Name of a comparison, what it compares, or a question',
        })
        .option('json', { type: 'boolean', default: false, describe: 'Print the tables as JSON' })
        .example([
          ['$0 compare', 'List the comparisons'],
          ['$0 compare reads-in-raft', 'Show one comparison, as a table if the terminal is wide enough'],
        ]),
    async (args) => {
      await compare(context, args.topic.map(String).join(' '), args.json);
      finish(exitCodes.passed);
    },
  );

async function compare(context: CommandContext, topic: string, json: boolean): Promise<void> {
  const { root, terminal } = context;
  const options = reportOptions(root, terminal);
  const comparisons = await readComparisons(root);
  if (comparisons.length === 0) throw new UsageError('There are no comparisons in this workbook yet.');
  const found = topic === '' ? comparisons : searchComparisons(topic, comparisons, await readGlossaryNames(root));
  if (!json && (typeof found === 'string' || isComparisonGuess(topic, found))) {
    await lookUp(context, { query: topic, notFound: typeof found === 'string' ? found : undefined, reveals: true });
    return;
  }
  if (typeof found === 'string') throw new UsageError(await withClosestAnswers(context, topic, found));
  const [only, ...others] = found;
  if (json) terminal.printRaw(jsonComparisons(found));
  else if (topic !== '' && only && others.length === 0) terminal.print(comparisonLines(only, options));
  else
    terminal.print([
      ...(topic === '' ? [] : [`Several comparisons match \`${topic}\`:`, '']),
      ...comparisonListLines(found, options),
    ]);
}
