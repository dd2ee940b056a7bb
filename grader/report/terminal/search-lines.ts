import { basename } from 'node:path';
import type { BestAnswers } from '../../study/search/best-answers.ts';
import type { SearchHit } from '../../study/search/create-search.ts';
import { excerptOf } from '../../study/search/excerpt.ts';
import type { BookEntry } from '../../study/search/search-entry.ts';
import { wordsOf } from '../../study/words.ts';
import { escapeText } from '../../support/escape.ts';
import type { ReportOptions } from './paint.ts';
import { proseLines } from './prose-lines.ts';
import { firstLines, readingWidth, wrapAfter } from './wrap.ts';

const EXCERPT_LINES_MAX = 2;
/** For a section that is the best answer, since no command prints it. */
const PASSAGE_LINES_MAX = 8;
const INDENT = '   ';
const KIND_NAMES = { card: 'interview card', term: 'glossary', comparison: 'comparison', section: 'lesson' };

/** Lists the answers, each with the command or file that shows it. `bestText` is the first one's whole text, in Markdown. */
export function bestAnswersLines(
  { answers, section, isClose }: BestAnswers,
  options: ReportOptions,
  bestText?: string,
): readonly string[] {
  const blocks = [
    ...answers.map((hit, i) => hitLines(hit, `${i + 1}. `, options, i === 0 ? { text: bestText } : undefined)),
    ...(section ? [hitLines(section, 'See also: ', options)] : []),
  ];
  if (blocks.length === 0) return [];
  const heading = isClose ? 'The best matches in the workbook:' : 'These match only in part:';
  return [heading, ...blocks.flatMap((lines) => ['', ...lines])];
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
