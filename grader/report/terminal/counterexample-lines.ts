import type { CounterexampleView } from '../views/counterexample-view.ts';
import type { FrameRow, FrameView } from '../views/frame-view.ts';
import { blankLine, linesOf, type Block } from './blocks.ts';
import type { ReportOptions } from './paint.ts';
import type { CodeView } from '../views/code-view.ts';
import { pathBlocks } from './path-lines.ts';
import { pictureLines } from './picture-lines.ts';
import { widthOf, wrapAfter } from './wrap.ts';

type Layout = Pick<ReportOptions, 'width' | 'paint'>;

/** What a screen adds to a counterexample. */
interface Additions {
  /** Stands before the headline. */
  readonly mark?: string;
  readonly beforeCode?: readonly Block[];
  readonly afterCode?: readonly Block[];
}

/** Formats what went wrong, the example or the run, the code, and last the rule. Long lines are wrapped, never cut. */
export function counterexampleBlocks(
  view: CounterexampleView,
  layout: Layout,
  { mark = layout.paint.bad('✗'), beforeCode = [], afterCode = [] }: Additions = {},
): readonly Block[] {
  const { width, paint } = layout;
  const { headline, isExample } = view;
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
    ...codeBlocks(view, layout).map((block) => (view.isStory ? belowEvents(block) : block)),
    ...(afterCode.some(({ lines }) => lines.length > 0) || view.rule !== '' || !isExample ? [blankLine()] : []),
    ...afterCode,
    ...(isExample ? [] : [{ ...setting, lines: setting.lines.map(paint.dim) }]),
    {
      kind: 'source',
      section: 'the rule',
      lines: view.rule === '' ? [] : wrapAfter('  Rule: ', view.rule, width).map(paint.dim),
    },
  ];
  return blocks.filter(({ kind }, i) => kind !== 'spacing' || blocks[i - 1]?.kind !== 'spacing');
}

/** A run's code makes no sense without its events, so all but its key lines are hidden before them. */
function belowEvents(block: Block): Block {
  return block.kind === 'path' && !block.isHeading ? { ...block, kind: 'path-of-run' } : block;
}

export function codeBlocks({ file, excerpt, frame, bestMark }: CodeView, layout: Layout): readonly Block[] {
  const blocks = [
    ...excerpt.flatMap((path, i) => pathBlocks(path, i === 0 ? file : undefined, layout)),
    ...(frame ? frameBlocks(frame, bestMark, layout) : []),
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

function factBlocks({ facts, missing }: CounterexampleView, width: number): readonly Block[] {
  const all = [...facts, ...(missing === '' ? [] : [{ label: 'missing', text: missing }])];
  const labelWidth = Math.max(0, ...all.map(({ label }) => label.length)) + 2;
  return all.map(({ label, text }) => ({
    kind: label === 'missing' ? label : label === 'expected' || label === 'got' ? 'difference' : 'fact',
    section: `“${label}”`,
    lines: wrapAfter(`  ${label.padEnd(labelWidth)}`, text, width),
  }));
}

export function frameLines(frame: FrameView, layout: Layout): readonly string[] {
  return linesOf(frameBlocks(frame, 0, layout));
}

function frameBlocks({ location, rows }: FrameView, bestMark: number, layout: Layout): readonly Block[] {
  const section = 'the code';
  const place: Block = {
    kind: 'location',
    section,
    lines: wrapAfter('  ', location, layout.width).map(layout.paint.strong),
  };
  const best = rows.filter(({ kind }) => kind === 'marked')[bestMark];
  const code = rows.flatMap((row, i): Block[] => {
    if (row.kind === 'note') return [];
    const next = rows[i + 1];
    const lines = [row, ...(next?.kind === 'note' ? [next] : [])].flatMap((one) => rowLines(one, layout));
    return [{ kind: row === best ? 'mark' : row.kind === 'marked' ? 'other-mark' : 'context', section, lines }];
  });
  const mark = code.find(({ kind }) => kind === 'mark');
  if (!mark) return [place, ...code];
  const anchor: Block = { ...mark, needs: place };
  return [
    { kind: 'caption', lines: ['  Suspect lines, with the values seen:'], needs: anchor },
    place,
    ...code.map((block) => (block === mark ? anchor : { ...block, needs: anchor })),
  ];
}

function rowLines({ gutter, text, kind }: FrameRow, { width, paint }: Layout): readonly string[] {
  const styles = { context: paint.dim, marked: paint.strong, note: paint.warn };
  const code = text.trimStart();
  const indent = ' '.repeat(Math.min(text.length - code.length, Math.floor(width / 4)));
  const continuation = `  ${'|'.padStart(gutter.length)} ${indent}  `;
  return wrapAfter(`  ${gutter} ${indent}`, code, width, continuation).map(styles[kind]);
}
