import type { CounterexampleView, StepView } from '../views/counterexample-view.ts';
import type { FrameView } from '../views/frame-view.ts';
import type { ReportOptions } from './paint.ts';
import { widthOf, wrapAfter } from './wrap.ts';

type Layout = Pick<ReportOptions, 'width' | 'paint'>;

/** Formats a counterexample like a compiler's diagnostic. Long lines are wrapped, never cut. */
export function counterexampleLines(
  { headline, setting, steps, facts, frame }: CounterexampleView,
  { width, paint }: Layout,
): readonly string[] {
  const labelWidth = Math.max(0, ...facts.map(({ label }) => label.length)) + 2;
  return [
    ...wrapAfter('', headline, width - 2).map((line, i) => `${i === 0 ? paint.bad('✗') : ' '} ${paint.strong(line)}`),
    '',
    ...wrapAfter('  ', setting, width),
    ...stepLines(steps, { width, paint }),
    ...facts.flatMap(({ label, text }) => wrapAfter(`  ${label.padEnd(labelWidth)}`, text, width)),
    ...(frame ? ['', ...frameLines(frame, { width, paint })] : []),
  ];
}

function stepLines(steps: readonly StepView[], { width, paint }: Layout): readonly string[] {
  const numberWidth = Math.max(0, ...steps.map(({ number }) => number.length));
  return steps.flatMap(({ number, text, changes, isFaulty }) => {
    const prefix = `  ${isFaulty ? '▶' : ' '} ${numberWidth === 0 ? '' : `${number.padStart(numberWidth)} `}`;
    const lines = wrapAfter(prefix, [text, ...changes].join(' · '), width, ' '.repeat(widthOf(prefix) + 2));
    return isFaulty ? lines.map(paint.strong) : lines;
  });
}

export function frameLines({ location, rows }: FrameView, { width, paint }: Layout): readonly string[] {
  const styles = { context: paint.dim, marked: paint.strong, note: paint.warn };
  return [
    ...(rows.length > 0 ? ['  Suspect lines, with the values seen:'] : []),
    ...wrapAfter('  ', location, width).map(paint.strong),
    ...rows.flatMap(({ gutter, text, kind }) => {
      const code = text.trimStart();
      const indent = ' '.repeat(Math.min(text.length - code.length, Math.floor(width / 4)));
      const continuation = `  ${'|'.padStart(gutter.length)} ${indent}  `;
      return wrapAfter(`  ${gutter} ${indent}`, code, width, continuation).map(styles[kind]);
    }),
  ];
}
