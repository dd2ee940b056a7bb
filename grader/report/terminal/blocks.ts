/** The kinds of block in a report, from the first that a short window hides to the last. */
const kindsByImportance = [
  'source',
  'spacing',
  'context',
  'trigger',
  'picture',
  'path-of-run',
  'middle-event',
  'paragraph',
  'outer-event',
  'path',
  'fact',
  'changes',
  'faulty-event',
  'setting',
  'keys',
  'mark',
  'location',
  'deciding-event',
  'step',
  'diagnosis',
  'difference',
  'type-error',
  'response',
  'headline',
  'score',
] as const;

export type BlockKind = (typeof kindsByImportance)[number];

/** Lines of a report that are shown or hidden together. */
export interface Block {
  readonly kind: BlockKind;
  readonly lines: readonly string[];
  /** Names the part of the report, such as `the example`. A block without one is hidden without notice. */
  readonly section?: string;
  /** The block without which this one makes no sense. */
  readonly needs?: Block;
  /** Of blocks of one kind, those with a higher rank are hidden first. */
  readonly rank?: number;
  /** Whether it is hidden once all the blocks that need it are. */
  readonly isHeading?: boolean;
  /** The line that replaces consecutive hidden blocks of a list. */
  readonly gap?: string;
}

export const blankLine = (): Block => ({ kind: 'spacing', lines: [''] });

export function importanceOf({ kind }: Block): number {
  return kindsByImportance.indexOf(kind);
}

export function linesOf(blocks: readonly Block[]): readonly string[] {
  return blocks.flatMap(({ lines }) => lines);
}

/** Splits lines into blocks at the blank ones. */
export function paragraphBlocks(lines: readonly string[], kind: BlockKind, section: string): readonly Block[] {
  const groups: string[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last && last[0] !== '' && line !== '') last.push(line);
    else groups.push([line]);
  }
  return groups.map((group) => (group[0] === '' ? blankLine() : { kind, lines: group, section }));
}
