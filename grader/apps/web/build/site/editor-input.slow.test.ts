import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { hasBrowser } from '../../../../testing/browser.ts';
import { buildEditorPage } from '../../../../testing/editor-page.ts';
import { hasFirefox } from '../../../../testing/firefox.ts';
import { openChromiumInput, openFirefoxInput, type InputPage, type Point } from '../../../../testing/input-page.ts';
import { sample, WIDE_STRIDE } from '../../../../testing/sample.ts';
import { serveTestSite } from '../../../../testing/site.ts';
import { LANGUAGE_WORKER } from '../../site/language/language-data.ts';

const LINES = ['if (a) {', '  next[peer] = last(state);', '  match[peer] = 0;', '', '}', 'save(state);'];
/** A line between two plain ones, an empty line and the last line. */
const DECORATED = [2, 4, 6];
const CLIPBOARD = 'one\ntwo';

const MARKS = DECORATED.map((line) => ({ line, message: 'Is `next` right?' }));
const PATH = {
  title: 'Path',
  rows: DECORATED.map((line) => ({ line, lastLine: line, note: 'a is 1\nb is 2', origins: [] })),
};
const EXCERPT = {
  parts: PATH.rows.map((row) => ({
    title: 'In call 1',
    rows: [{ ...row, resumption: '', note: 'b is 2' }],
  })),
  wholePath: PATH,
};
const showExcerpt = `editor.showExcerpt(${JSON.stringify(EXCERPT)})`;
const showMarks = `editor.markLines(${JSON.stringify(MARKS)})`;
const showPath = `editor.showPath(${JSON.stringify(PATH)})`;
const showErrors = `view.dispatch(setDiagnostics(view.state, ${JSON.stringify(DECORATED)}.map((line) => (
  { from: view.state.doc.line(line).from, to: view.state.doc.line(line).to, severity: 'error', message: 'Wrong.' }
))))`;
const hidePath = `document.querySelector('.cm-path-title > button:last-child').click()`;

const DECORATIONS: Readonly<Record<string, readonly string[]>> = {
  'a path': [showPath],
  'marks and an excerpt': [showMarks, showExcerpt],
  'marks, a path and errors': [showMarks, showPath, showErrors],
  'marks after Hide': [showMarks, showPath, hidePath],
};

type Place = 'start' | 'middle' | 'end' | 'after code' | 'right' | 'end of next line';

/** Pixels to the right of the line's end: on a path's note, and beyond it. */
const OFFSETS: Readonly<Partial<Record<Place, number>>> = { 'after code': 35, right: 400 };

interface Gesture {
  readonly name: string;
  /** Where the mouse is pressed and released. Without it, the cursor begins in the middle of the line. */
  readonly mouse?: readonly [Place, Place];
  readonly keys?: readonly string[];
}

const GESTURES: readonly Gesture[] = [
  { name: 'in the middle' },
  ...[
    ['End'],
    ['Home'],
    ['Home', 'Home'],
    ['End', 'Shift+ArrowLeft'],
    ['End', 'Shift+ArrowRight'],
    ['Shift+End'],
    ['End', 'Shift+Home'],
  ].map((keys) => ({ name: keys.join(' '), keys })),
  { name: 'click to the right', mouse: ['right', 'right'] },
  { name: 'click just after the code', mouse: ['after code', 'after code'] },
  { name: 'drag to the end', mouse: ['middle', 'end'] },
  { name: 'drag from the right', mouse: ['right', 'start'] },
  { name: 'drag to the next line', mouse: ['middle', 'end of next line'] },
];

interface Input {
  readonly line: number;
  readonly gesture: Gesture;
  readonly keys: readonly string[];
}

/** An x follows each edit, because the edit may leave decorations in place. */
function inputsOf(edit: string, lines: readonly number[]): readonly Input[] {
  return GESTURES.flatMap((gesture) => lines.map((line) => ({ line, gesture, keys: [edit, 'x'] })));
}

const INPUTS: readonly Input[] = [
  ...inputsOf('y', [1, 2, 3, 4, 5, 6]),
  ...['Enter', 'Backspace', 'Delete', 'ControlOrMeta+v'].flatMap((edit) => inputsOf(edit, [1, 2, 3])),
];
/** Leaves out the empty line, which no real path has. Over a selection that reaches its note, the bare accent stays too. */
const DEAD_KEY_INPUTS = inputsOf('Dead', [1, 2, 6]);

function positionOf(line: number, place: Place): number {
  if (place === 'end of next line') return positionOf(Math.min(line + 1, LINES.length), 'end');
  const start = LINES.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
  const { length } = LINES[line - 1] ?? '';
  if (place === 'start') return start;
  return start + (place === 'middle' ? Math.floor(length / 2) : length);
}

async function pointOf(page: InputPage, line: number, place: Place): Promise<Point> {
  const { x, top, bottom } = await page.evaluate<{ x: number; top: number; bottom: number }>(
    `(({ left, top, bottom }) => ({ x: left, top, bottom }))(view.coordsAtPos(${positionOf(line, place)}, -1))`,
  );
  return { x: x + (OFFSETS[place] ?? 0), y: (top + bottom) / 2 };
}

/** Restores the text, puts the cursor in the middle of `line` and runs the scripts in `decorate`. */
async function reset(page: InputPage, line: number, decorate: readonly string[]): Promise<void> {
  await page.evaluate(`void [
    editor.setSource(''),
    editor.setSource(${JSON.stringify(LINES.join('\n'))}),
    view.dispatch(setDiagnostics(view.state, []), { selection: { anchor: ${positionOf(line, 'middle')} } }),
    view.focus(),
    ${decorate.join()}
  ]`);
}

/** Returns the editor's text after the input, with the selection in «». */
async function resultOf(page: InputPage, { line, gesture, keys }: Input, decorate: readonly string[]): Promise<string> {
  await reset(page, line, decorate);
  if (gesture.mouse) {
    const [from, to] = gesture.mouse;
    await page.drag(await pointOf(page, line, from), await pointOf(page, line, to));
  }
  await page.press([...(gesture.keys ?? []), ...keys]);
  const [text, from, to] = await page.evaluate<[string, number, number]>(
    '[editor.getSource(), view.state.selection.main.from, view.state.selection.main.to]',
  );
  return `${text.slice(0, from)}«${text.slice(from, to)}»${text.slice(to)}`;
}

/** Makes each insertion seem to take 100 ms, as on a busy machine. CodeMirror then skips a correction. */
const DELAY_INPUT = `document.addEventListener('beforeinput', (() => {
  const { now } = Date;
  let delay = 0;
  Date.now = () => now() + delay;
  return () => (delay += 100);
})())`;

let url: string;

beforeAll(async () => {
  const folder = await buildEditorPage('task-01-log-replication');
  // Completions and type errors would arrive at different moments in the runs that are compared.
  writeFileSync(join(folder, LANGUAGE_WORKER), '');
  ({ url } = await serveTestSite(folder));
});

for (const [browser, isAvailable, open, inputs] of [
  ['Chromium', hasBrowser, openChromiumInput, [...INPUTS, ...DEAD_KEY_INPUTS]],
  ['Firefox', hasFirefox, openFirefoxInput, INPUTS],
] as const) {
  describe.runIf(isAvailable())(`in ${browser}`, () => {
    let page: InputPage;

    beforeAll(async () => {
      page = await open(url);
      await page.evaluate(DELAY_INPUT);
      await page.evaluate(`void [editor.setSource(${JSON.stringify(CLIPBOARD)}), editor.focus()]`);
      await page.press(['ControlOrMeta+a', 'ControlOrMeta+c']);
    });

    test.each([
      ['path', showPath],
      ['excerpt', showExcerpt],
    ])('each decoration is drawn at its line, with the %s', async (_, showValues) => {
      await reset(page, 1, [showMarks, showValues, showErrors]);
      const rows = await page.evaluate<string[]>('[...view.contentDOM.children].map((row) => row.textContent)');
      expect(rows).toEqual(
        LINES.flatMap((text, i): unknown[] =>
          DECORATED.includes(i + 1) ? [expect.stringContaining('b is 2'), 'Is next right?'] : [text],
        ),
      );
      expect(await page.evaluate(`document.querySelector('.cm-lintRange-error') !== null`)).toBe(true);
    });

    test('a bracket that is typed over several lines encloses them', async () => {
      const gesture = { name: 'to the next line', keys: ['End', 'Shift+ArrowRight', 'Shift+End'] };
      const result = await resultOf(page, { line: 1, gesture, keys: ['['] }, [showMarks, showPath]);
      expect(result).toContain(`${LINES[0]}[«\n${LINES[1]}»]\n${LINES[2]}`);
    });

    for (const input of sample(inputs, 0, WIDE_STRIDE)) {
      const { line, gesture, keys } = input;
      test(`decorations have no effect on line ${line}, ${gesture.name}, ${keys.join(' ')}`, async () => {
        const plain = await resultOf(page, input, []);
        expect(plain).toContain(keys.includes('ControlOrMeta+v') ? `${CLIPBOARD}x«»` : 'x«»');
        for (const [name, decorate] of Object.entries(DECORATIONS)) {
          expect([name, await resultOf(page, input, decorate)]).toEqual([name, plain]);
        }
      });
    }
  });
}
