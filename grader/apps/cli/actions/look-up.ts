import { plain } from '../../../learning/report/terminal/layout/paint.ts';
import { bestAnswersLines } from '../../../learning/report/terminal/study/search-lines.ts';
import { noAnswerText } from '../../../learning/report/views/no-answer-text.ts';
import { readGlossary } from '../../../learning/study/glossary.ts';
import { readAllQuestions, type Question } from '../../../learning/study/questions.ts';
import { bestAnswers, type BestAnswers } from '../../../learning/study/search/search-results.ts';
import { cardEntry } from '../../../learning/study/search/card-search.ts';
import { isQuestion } from '../../../learning/study/search/is-question.ts';
import { readSearch } from '../../../learning/study/search/read-search.ts';
import type { BookEntry } from '../../../learning/study/search/search-entry.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';

interface LookUp {
  readonly query: string;
  /** The command's message if its own search found nothing. It is shown if the look-up has no answer either. */
  readonly notFound: string | undefined;
  /** Whether to print the best answer's whole text. */
  readonly reveals: boolean;
}

/** Prints the best answers of any kind to a query in free words. Returns the cards among them. Throws if there is no answer. */
export async function lookUp(
  context: CommandContext,
  { query, notFound, reveals }: LookUp,
): Promise<readonly Question[]> {
  const { root, terminal, loadTasks } = context;
  const found = await findAnswers(context, query);
  if (found.close.length === 0) {
    // `notFound` treats the query as a name, so it is omitted if the look-up explains a whole question.
    const isExplained = isQuestion(query) && noAnswerText(found.answers[0], found.unknownWords) !== null;
    throw new UsageError(afterAnswers(context, found, isExplained ? undefined : notFound));
  }
  const questions = await readAllQuestions(root, (await loadTasks()).tasks);
  const cardOf = ({ file, anchor }: BookEntry): Question | undefined =>
    questions.find((one) => one.slug === anchor && cardEntry(one).file === file);
  const textOf = async (entry: BookEntry): Promise<string | undefined> =>
    entry.kind === 'term'
      ? (await readGlossary(root)).find(({ term }) => term === entry.title)?.text
      : cardOf(entry)?.answer;
  const [best] = found.close;
  const text = reveals && best ? await textOf(best.entry) : undefined;
  terminal.print(bestAnswersLines(found, reportOptions(root, terminal), text));
  return found.close.flatMap(({ entry }) => cardOf(entry) ?? []);
}

/** Returns an error message, after the closest matches if there are any. */
export async function withClosestAnswers(context: CommandContext, query: string, message: string): Promise<string> {
  return afterAnswers(context, await findAnswers(context, query), message);
}

async function findAnswers({ root, loadTasks }: CommandContext, query: string): Promise<BestAnswers> {
  // As a word, a number would match unrelated text.
  if (!/\p{L}/u.test(query)) return bestAnswers({ hits: [], unknownWords: [] });
  const search = await readSearch(root, (await loadTasks()).tasks);
  return bestAnswers(search(query));
}

function afterAnswers({ root, terminal }: CommandContext, found: BestAnswers, message: string | undefined): string {
  const lines = bestAnswersLines(found, { ...reportOptions(root, terminal), paint: plain });
  return [lines.join('\n'), message].filter(Boolean).join('\n\n');
}
