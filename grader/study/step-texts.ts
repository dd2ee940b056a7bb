import { inlineText } from '../support/inline-text.ts';
import { parseMarkdown, tableRows, type Block } from '../support/markdown.ts';
import { foldsOf, isWalkthrough, stepNumberOf, withoutFolds } from './folds.ts';

/** What a lesson says about one step, in pieces that a hint can quote. */
export interface StepText {
  /** 1-based. */
  readonly step: number;
  /** The items under "Your code must", which continue that phrase. */
  readonly requirements: readonly string[];
  /** The parts of the step's walkthrough, in order. Empty if this edition has none. */
  readonly passages: readonly Passage[];
}

/** A list item, a table row, or a few sentences of a paragraph. */
export interface Passage {
  readonly text: string;
  /** The sentence that introduces its list, such as "In `onAccepted`:". */
  readonly leadIn?: string;
}

/** Longer paragraphs and items are split between sentences. */
const PASSAGE_LENGTH_MAX = 230;

export function stepTextsOf(lesson: string): readonly StepText[] {
  const walkthroughs = foldsOf(lesson).filter(isWalkthrough);
  const { blocks } = parseMarkdown(withoutFolds(lesson, () => true));
  return blocks.flatMap(({ token, text }, i) => {
    const step = token.type === 'heading_open' ? stepNumberOf(text) : undefined;
    if (!step) return [];
    const end = blocks.findIndex((block, j) => j > i && block.token.type === 'heading_open');
    const body = walkthroughs.find((fold) => fold.step === step)?.body ?? '';
    return {
      step,
      requirements: requirementsIn(blocks.slice(i, end < 0 ? undefined : end)),
      passages: passagesIn(parseMarkdown(body).blocks),
    };
  });
}

function requirementsIn(blocks: readonly Block[]): readonly string[] {
  const list = blocks.find((_, i) => inlineText(blocks[i - 1]?.text ?? '') === 'Your code must:');
  return (list?.children ?? []).map((item) => textOf(item).replace(/[;.]$/, ''));
}

function passagesIn(blocks: readonly Block[]): readonly Passage[] {
  return blocks.flatMap((block, i): readonly Passage[] => {
    const { type } = block.token;
    if (type === 'fence') return [];
    if (!hasItems(block)) {
      const sentences = sentencesOf(textOf(block));
      return joinShort(leadInOf(block, blocks[i + 1]) ? sentences.slice(0, -1) : sentences).map((text) => ({ text }));
    }
    const leadIn = leadInOf(blocks[i - 1], block);
    const items =
      type === 'table_open'
        ? rowTextsOf(block)
        : block.children.flatMap((item) => joinShort(sentencesOf(textOf(item))));
    return items.map((text) => ({ text, ...(leadIn !== undefined && { leadIn }) }));
  });
}

/** With more than two columns, each cell after the first gets its heading. */
function rowTextsOf(table: Block): readonly string[] {
  const [headings = [], ...rows] = tableRows(table).map(({ children }) => children.map(textOf));
  return rows.map(([subject, ...cells]) =>
    cells.length === 1
      ? `${subject}: ${cells[0]}.`
      : `For ${subject} (${cells.map((cell, i) => `${headings[i + 1]}: ${cell}`).join('; ')}).`,
  );
}

function hasItems(block: Block | undefined): boolean {
  return ['ul', 'ol', 'table'].includes(block?.token.tag ?? '');
}

function leadInOf(paragraph: Block | undefined, next: Block | undefined): string | undefined {
  return paragraph?.text.endsWith(':') && hasItems(next) ? sentencesOf(textOf(paragraph)).at(-1) : undefined;
}

function textOf({ text, children }: Block): string {
  return [inlineText(text), ...children.map(textOf)].filter(Boolean).join(' ');
}

function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=[.?]) (?=[A-Z`])/);
}

function joinShort(sentences: readonly string[]): readonly string[] {
  const joined: string[] = [];
  for (const sentence of sentences) {
    const longer = `${joined.at(-1)} ${sentence}`;
    if (joined.length > 0 && longer.length <= PASSAGE_LENGTH_MAX) joined[joined.length - 1] = longer;
    else joined.push(sentence);
  }
  return joined;
}
