import { history, undo } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { EditorState, type StateEffect } from '@codemirror/state';
import { describe, expect, test } from 'vitest';
import { pathView, type PathView } from '../../../../learning/report/views/failure/path-view.ts';
import { excerptNotes } from './executed-lines.ts';
import { replaceSource } from './replace-text.ts';
import { setExcerpt, setPartIndex, setPath, shownKeyRow, shownRows, shownValues } from './shown-values.ts';
import { lineMarks, setSuspectLines } from './suspect-lines.ts';

describe('the mark of line 2', () => {
  const marked = EditorState.create({ doc: 'a();\n  b();\n  b();\n', extensions: lineMarks }).update({
    effects: setSuspectLines.of([2, 99].map((line) => ({ line, message: 'here' }))),
  }).state;

  test.each([
    ['a line is added above', { from: 0, insert: '\n' }, [3]],
    ['Enter is pressed before its code', { from: 7, insert: '\n  ' }, [3]],
    ['Enter is pressed at its end', { from: 11, insert: '\n  ' }, [2]],
    ['it is indented', { from: 5, insert: '  ' }, [2]],
    ['the line above is deleted', { from: 0, to: 5 }, [1]],
    ['it is edited', { from: 9, insert: '1' }, []],
    ['it is deleted, and an equal line moves up', { from: 5, to: 12 }, []],
  ])('when %s', (_, changes, lines) => {
    const { state } = marked.update({ changes });
    expect(state.field(lineMarks).map(({ line }) => line)).toEqual(lines);
  });
});

test("an excerpt's key line is the marked one, or else the one nearest to the wrong value", () => {
  const lines = [2, 0, 1].map((rank, i) => ({ line: i + 1, lastLine: i + 1, depth: 0, text: '', notes: [], rank }));
  const keyLine = (markedLine?: number) => {
    const excerpt = { parts: [pathView({ functions: [], lines }, { markedLine })], wholePath: null };
    return shownKeyRow({ excerpt, shown: 'excerpt', pathParts: [], partIndex: 0 })?.line;
  };
  expect([keyLine(3), keyLine()]).toEqual([3, 2]);
});

describe("an excerpt's captions", () => {
  const partOf = (number: number, ...rows: readonly (readonly [line: number, during?: number])[]) => {
    const lines = rows.map(([line, during]) => ({
      line,
      lastLine: line,
      depth: 0,
      text: '',
      notes: ['n = 1'],
      ...(during && { during }),
    }));
    return pathView({ node: 'S1', number, functions: ['onVote'], lines }, { claim: 'none' });
  };
  const captionsOf = (...parts: readonly PathView[]) => excerptNotes(parts).map(({ caption }) => caption);

  test('say once when the function continued', () => {
    const part = partOf(3, [1], [2, 5], [3, 5]);
    expect(captionsOf(part)).toEqual(['', 'it continues in event #5', '']);
    expect(new Set(excerptNotes([part]).map(({ values }) => values))).toEqual(new Set(['n = 1']));
  });

  test('name each further listing once', () => {
    expect(captionsOf(partOf(3, [7], [8]), partOf(5, [1], [2]))).toEqual(['', '', 'In event #5, onVote on S1', '']);
  });
});

describe('a path in which a function is called three times', () => {
  const doc = 'function apply(n) {\n  for (const one of n)\n    reply(one);\n}\nfunction stop() {\n}';
  const pathOf = (lines: readonly number[], isDeciding: boolean) =>
    pathView({
      functions: [],
      ...(isDeciding && { isDeciding }),
      lines: lines.map((line) => ({ line, lastLine: line, depth: 0, text: '', notes: [] })),
    });
  const calls = [
    [1, 2, 4],
    [1, 2, 3, 2, 3, 4],
    [1, 2, 4, 5, 6],
  ];
  const excerpt = { parts: [pathOf([3], true)], wholePath: pathOf(calls.flat(), true) };
  const start = EditorState.create({ doc, extensions: [javascript(), shownValues] });
  const valuesWith = (path: PathView, ...more: readonly StateEffect<number>[]) =>
    start.update({ effects: [setExcerpt.of(excerpt), setPath.of(path), ...more] }).state.field(shownValues);
  const linesOf = (rows: readonly { line: number }[]) => rows.map(({ line }) => line);

  test("shows one call at a time, first the one with the excerpt's key line", () => {
    const { wholePath } = excerpt;
    expect(valuesWith(wholePath).pathParts.map(linesOf)).toEqual(calls);
    expect(linesOf(shownRows(valuesWith(wholePath)))).toEqual(calls[1]);
    expect(linesOf(shownRows(valuesWith(wholePath, setPartIndex.of(2))))).toEqual(calls[2]);
  });

  test('starts at the first call if it is not the path of the failure', () => {
    expect(linesOf(shownRows(valuesWith(pathOf(calls.flat(), false))))).toEqual(calls[0]);
  });
});

describe('replacing the source', () => {
  const DOC = 'one\ntwo\nthree\n';

  test.each([
    ['zero\none\ntwo\nthree\n', 3, 1],
    ['1\r\n2nd\r\n3\r\n', 2, 1],
    ['', 1, 0],
  ])('by %j leaves the cursor near where it was', (source, number, column) => {
    const before = EditorState.create({ doc: DOC, selection: { anchor: 5 } });
    const { doc, selection } = before.update(replaceSource(before, source)).state;
    const line = doc.lineAt(selection.main.head);
    expect([doc.toString(), line.number, selection.main.head - line.from]).toEqual([
      source.replaceAll('\r', ''),
      number,
      column,
    ]);
  });

  test('is undone without the typing before it', () => {
    let state = EditorState.create({ doc: DOC, extensions: history() });
    state = state.update({ changes: { from: 0, insert: 'x' }, userEvent: 'input.type' }).state;
    state = state.update(replaceSource(state, 'starter')).state;
    undo({ state, dispatch: (transaction) => (state = transaction.state) });
    expect(state.doc.toString()).toBe(`x${DOC}`);
  });
});
