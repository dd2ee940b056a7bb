import { history, undo } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { EditorState, type StateEffect } from '@codemirror/state';
import { describe, expect, test } from 'vitest';
import { pathView } from '../../../report/views/path-view.ts';
import { replaceSource } from './replace-source.ts';
import { chainEndInPath, setChain, setPartIndex, setPath, shownRows, shownValues } from './shown-values.ts';
import { lineMarks, setSuspectLines, shownMarks, suspectLines } from './suspect-lines.ts';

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

test('a mark leaves out its values only while a path shows those of its statement', () => {
  const lines = [{ line: 1, lastLine: 3, depth: 0, text: 'send({ term })', notes: ['term is 4'] }];
  const { state } = EditorState.create({ doc: 'send({\n  term,\n});\nsave(term);', extensions: suspectLines }).update({
    effects: [
      setSuspectLines.of([2, 4].map((line) => ({ line, message: 'term is 4', withoutValues: 'Suspect.' }))),
      setPath.of(pathView({ functions: ['onTimer'], lines })),
    ],
  });
  const messagesOf = (shown: EditorState) => shownMarks(shown).map(({ message }) => message);
  expect(messagesOf(state)).toEqual(['Suspect.', 'term is 4']);
  expect(messagesOf(state.update({ effects: setPath.of(null) }).state)).toEqual(['term is 4', 'term is 4']);
});

describe('a path in which a function is called three times', () => {
  const doc = 'function apply(n) {\n  for (const one of n)\n    reply(one);\n}\nfunction stop() {\n}';
  const pathOf = (lines: readonly number[], note: string) =>
    pathView({
      functions: [],
      lines: lines.map((line) => ({ line, lastLine: line, depth: 0, text: '', notes: [note] })),
    });
  const calls = [
    [1, 2, 4],
    [1, 2, 3, 2, 3, 4],
    [1, 2, 4, 5, 6],
  ];
  const chain = { parts: [pathOf([3], 'replies')], wholePath: pathOf(calls.flat(), 'n = 1') };
  const start = EditorState.create({ doc, extensions: [javascript(), shownValues] });
  const valuesWith = (note: string, ...more: readonly StateEffect<number>[]) =>
    start
      .update({ effects: [setChain.of(chain), setPath.of(pathOf(calls.flat(), note)), ...more] })
      .state.field(shownValues);
  const linesOf = (rows: readonly { line: number }[]) => rows.map(({ line }) => line);

  test('shows one call at a time, first the one in which the chain ends', () => {
    expect(valuesWith('n = 1').pathParts.map(linesOf)).toEqual(calls);
    expect(linesOf(shownRows(valuesWith('n = 1')))).toEqual(calls[1]);
    expect(linesOf(shownRows(valuesWith('n = 1', setPartIndex.of(2))))).toEqual(calls[2]);
  });

  test('stresses no line if its values are not those of the failure', () => {
    expect(chainEndInPath(valuesWith('n = 1'))?.line).toBe(3);
    expect(chainEndInPath(valuesWith('n = 2'))).toBeUndefined();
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
