import { readGlossary, withRules } from '../../../learning/study/glossary.ts';
import { isGlossaryGuess, searchGlossary } from '../../../learning/study/search-glossary.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { glossaryLines, glossaryListLines } from '../../../learning/report/terminal/study/glossary-lines.ts';
import { jsonConcepts } from '../../../learning/report/json-study.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { lookUp, withClosestAnswers } from '../actions/look-up.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'concepts [word..]',
    'Look up a term in the glossary, or list all terms',
    (command) =>
      command
        .positional('word', {
          type: 'string',
          array: true,
          default: [] as string[],
          describe: 'A term, its prefix, the id or name of a rule, or a question',
        })
        .option('json', { type: 'boolean', default: false, describe: 'Print the entries as JSON' })
        .example([
          ['$0 concepts', 'List all terms'],
          ['$0 concepts matchIndex', 'Show the definition, its source and the tasks that use it'],
          ['$0 concepts LC', 'Explain a rule that a report cites'],
          ['$0 concepts why are timeouts random', 'Show the three best answers to a question'],
        ]),
    async (args) => {
      await explain(context, args.word.map(String).join(' '), args.json);
      finish(exitCodes.passed);
    },
  );

async function explain(context: CommandContext, word: string, json: boolean): Promise<void> {
  const { root, terminal } = context;
  const options = reportOptions(root, terminal);
  // The rules load every protocol, which would slow down the start of all other commands.
  const { allRules } = await import('../../../learning/study/rules.ts');
  const glossary = withRules(await readGlossary(root), allRules());
  if (glossary.length === 0)
    throw new UsageError('This workbook has no glossary: tasks/glossary.md is missing, or empty.');
  const found = word === '' ? glossary : searchGlossary(word, glossary);
  if (!json && (typeof found === 'string' || isGlossaryGuess(word, found))) {
    await lookUp(context, { query: word, notFound: typeof found === 'string' ? found : undefined, reveals: true });
    return;
  }
  if (typeof found === 'string') throw new UsageError(await withClosestAnswers(context, word, found));
  if (json) terminal.printRaw(jsonConcepts(found));
  else terminal.print(word === '' ? glossaryListLines(found, options) : glossaryLines(found, options));
}
