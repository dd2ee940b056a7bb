import type { CounterexampleView } from '../views/failure/counterexample-view.ts';
import { blankLine, type Block } from './layout/blocks.ts';
import type { Layout } from './layout/paint.ts';
import type { CodeView } from '../views/failure/code-view.ts';
import { CODE_SECTION, pathBlocks } from './path-lines.ts';
import { pictureLines } from './picture-lines.ts';
import { widthOf, wrapAfter } from './layout/wrap.ts';

/** What a screen adds to a counterexample. */
interface Additions {
  /** Stands before the headline. */
  readonly mark?: string;
  readonly beforeCode?: readonly Block[];
  readonly afterCode?: readonly Block[];
  /** Whether a key shows the folded lines, as in watch mode. */
  readonly hasKeys?: boolean;
}

/** Formats what went wrong, the example or the run, the code, and last the rule. Long lines are wrapped, never cut. */
export function counterexampleBlocks(
  view: CounterexampleView,
  layout: Layout,
  { mark = layout.paint.bad('✗'), beforeCode = [], afterCode = [], hasKeys = false }: Additions = {},
): readonly Block[] {
  const { width, paint } = layout;
  const { headline, isExample, rule } = view;
  const showsTest = !isExample && view.needsSetting;
  const setting: Block = {
    kind: isExample ? 'setting' : 'source',
    section: isExample ? 'the example' : 'the rule',
    lines: wrapAfter('  ', view.setting, width),
  };
  const blocks: readonly Block[] = [
    {
      kind: 'headline',
      section: 'the failure',
      lines: wrapAfter('', headline, width - 2).map((line, i) => `${i === 0 ? mark : ' '} ${paint.strong(line)}`),
    },
    blankLine(),
    ...(isExample ? [setting] : []),
    ...stepBlocks(view, isExample ? { section: 'the example', needs: setting } : { section: 'the run' }, layout),
    ...pictureBlocks(view, layout),
    ...factBlocks(view, width),
    ...beforeCode,
    ...codeBlocks(view, layout, hasKeys).map((block) => (view.isStory ? belowEvents(block) : block)),
    ...(afterCode.some(({ lines }) => lines.length > 0) || rule !== '' || showsTest ? [blankLine()] : []),
    ...afterCode,
    ...(showsTest ? [{ ...setting, lines: setting.lines.map(paint.dim) }] : []),
    {
      kind: 'source',
      section: 'the rule',
      lines: rule === '' ? [] : wrapAfter('  Rule: ', rule, width).map(paint.dim),
    },
  ];
  return blocks.filter(({ kind }, i) => kind !== 'spacing' || blocks[i - 1]?.kind !== 'spacing');
}

/** A run's code makes no sense without its events, so all but its key lines are hidden before them. */
function belowEvents(block: Block): Block {
  return block.kind === 'path' && !block.isHeading ? { ...block, kind: 'path-of-run' } : block;
}

export function codeBlocks(
  { file, caption, excerpt, location }: CodeView,
  layout: Layout,
  hasKeys = false,
): readonly Block[] {
  const { width, paint } = layout;
  const section = CODE_SECTION;
  const blocks: readonly Block[] = [
    ...(caption === '' ? [] : [{ kind: 'location', section, lines: wrapAfter('  ', caption, width) } as const]),
    ...excerpt.flatMap((path, i) => pathBlocks(path, i === 0 ? file : undefined, layout, hasKeys)),
    ...(location
      ? [{ kind: 'location', section, lines: wrapAfter('  ', location.text, width).map(paint.strong) } as const]
      : []),
  ];
  return blocks.length > 0 ? [blankLine(), ...blocks] : [];
}

function stepBlocks(
  { steps, isExample }: CounterexampleView,
  place: Pick<Block, 'section' | 'needs'>,
  { width, paint }: Layout,
): readonly Block[] {
  const numberWidth = Math.max(0, ...steps.map(({ number }) => number.length));
  const prefixOf = (marker: string, number: string): string =>
    `  ${marker} ${numberWidth === 0 ? '' : `${number.padStart(numberWidth)} `}`;
  const deciding = steps.find(({ isCited }) => isCited) ?? steps.find(({ isFaulty }) => isFaulty) ?? steps.at(-1);
  return steps.flatMap((step, i) => {
    const { number, text, details, isFaulty, isCited } = step;
    const prefix = prefixOf(isFaulty ? '▶' : ' ', number);
    const indent = ' '.repeat(widthOf(prefix) + 2);
    const sentence = wrapAfter(prefix, text, width, isExample || numberWidth === 0 ? indent : undefined);
    const lines = [...sentence, ...details.flatMap((line) => wrapAfter(indent, line, width, `${indent}  `))];
    const isOuter = i === 0 || i === steps.length - 1;
    const block: Block = {
      ...place,
      kind: isFaulty || isCited || (isExample && isOuter) ? 'faulty-event' : isOuter ? 'outer-event' : 'middle-event',
      lines: isFaulty ? lines.map(paint.strong) : lines,
      gap: paint.dim(`${prefixOf(' ', '')}…`),
    };
    if (isExample || step !== deciding) return [block];
    // A short window may have room for the deciding event, but not for its details.
    const event: Block = { ...block, kind: 'deciding-event', lines: block.lines.slice(0, sentence.length) };
    return details.length > 0
      ? [event, { ...block, needs: event, lines: block.lines.slice(sentence.length) }]
      : [event];
  });
}

function pictureBlocks(view: CounterexampleView, { width, paint }: Layout): readonly Block[] {
  const indent = '    ';
  const lines = pictureLines(view, { width: width - indent.length, paint }).map((line) => line && indent + line);
  if (lines.length > 0) return [blankLine(), { kind: 'picture', section: 'the picture', lines }, blankLine()];
  return view.isExample || view.steps.length === 0 ? [] : [blankLine()];
}

function factBlocks({ facts }: CounterexampleView, width: number): readonly Block[] {
  const labelWidth = Math.max(0, ...facts.map(({ label }) => label.length)) + 2;
  return facts.map(({ label, text }) => ({
    kind: label === 'expected' || label === 'got' ? 'difference' : 'fact',
    section: `“${label}”`,
    lines: wrapAfter(`  ${label.padEnd(labelWidth)}`, text, width),
  }));
}
