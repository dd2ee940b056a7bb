import { basename } from 'node:path';
import { escapeText } from '../../../../base/text/escape.ts';
import type { SearchHit } from '../../../study/search/create-search.ts';
import type { BookEntry } from '../../../study/search/search-entry.ts';
import { excerptOf, type BestAnswers } from '../../../study/search/search-results.ts';
import { wordsOf } from '../../../study/search/words.ts';
import { noAnswerText } from '../../views/no-answer-text.ts';
import { TEXT } from '../../views/shared-texts.ts';
import type { ReportOptions } from '../layout/paint.ts';
import { proseLines } from '../layout/prose-lines.ts';
import { firstLines, readingWidth, wrap, wrapAfter } from '../layout/wrap.ts';

const EXCERPT_LINES_MAX = 2;
/** For a section that is the best answer, since no command prints it. */
const PASSAGE_LINES_MAX = 8;
const INDENT = '   ';
const KIND_NAMES = { card: 'interview card', term: 'glossary', comparison: 'comparison', section: 'lesson' };

/**
 * Lists the answers and then the partial matches, each with the command or file that shows it. Ends by saying so if
 * there is no answer. `bestText` is the first answer's whole text, in Markdown.
 */
export function bestAnswersLines(found: BestAnswers, options: ReportOptions, bestText?: string): readonly string[] {
  const { answers, section, close: best } = found;
  const hits = section ? [...answers, section] : answers;
  const partial = hits.filter((hit) => !best.includes(hit));
  const numbered = [...best, ...partial].filter((hit) => hit !== section);
  const blockOf = (hit: SearchHit<BookEntry>): readonly string[] => {
    const marker = hit === section ? 'See also: ' : `${numbered.indexOf(hit) + 1}. `;
    return hitLines(hit, marker, options, hit === best[0] ? { text: bestText } : undefined);
  };
  const noAnswer = noAnswerText(answers[0], found.unknownWords);
  const blocks = [
    ...(best.length > 0 ? [['The best matches in the workbook:'], ...best.map(blockOf)] : []),
    ...(partial.length > 0 ? [[`${TEXT.partialMatches}:`], ...partial.map(blockOf)] : []),
    ...(noAnswer === null ? [] : [wrap(noAnswer, readingWidth(options.width))]),
  ];
  return blocks.flatMap((lines, i) => (i === 0 ? lines : ['', ...lines]));
}

function hitLines(
  hit: SearchHit<BookEntry>,
  marker: string,
  options: ReportOptions,
  best?: { readonly text: string | undefined },
): readonly string[] {
  const { title, place, kind } = hit.entry;
  const width = readingWidth(options.width);
  const linesMax = best && kind === 'section' ? PASSAGE_LINES_MAX : EXCERPT_LINES_MAX;
  const excerpt = firstLines(escapeText(excerptOf(hit, linesMax * width)), width - INDENT.length, linesMax);
  const label = kind === 'section' && place ? place : KIND_NAMES[kind];
  return [
    ...wrapAfter(marker, escapeText(`${title} (${label})`), width).map(options.paint.strong),
    ...(best?.text === undefined
      ? excerpt.filter((line) => line !== '').map((line) => INDENT + line)
      : proseLines(best.text, options, INDENT)),
    INDENT + options.paint.dim(escapeText(pointerTo(hit.entry))),
  ];
}

function pointerTo({ kind, file, line = 1, anchor, title }: BookEntry): string {
  switch (kind) {
    case 'card':
      return `npx grade interview ${anchor}`;
    case 'term':
      return `npx grade concepts ${wordsOf(title).join(' ')}`;
    case 'comparison':
      return `npx grade compare ${basename(file, '.md')}`;
    case 'section':
      return `${file}:${line}`;
  }
}
