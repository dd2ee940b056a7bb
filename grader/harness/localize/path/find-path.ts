import type { FailureFacts } from '../findings.ts';
import type { CallPath, FailurePath } from './call-path.ts';
import { chooseTurns, type ChosenTurns } from './choose-turns.ts';
import type { ExecutedLine } from './executed-lines.ts';
import { nodeNamesIn, rankLines, type Clues } from './rank-lines.ts';
import type { RecordedCase } from './recorded-case.ts';
import { localNameOf, type Statement } from './statements.ts';

/** An excerpt's lines from the deciding turn, from a related one, and from earlier writes. */
const LINES_MAX = { deciding: 8, related: 4, writes: 2 } as const;
/** If lines with their notes are longer than this on average, fewer are shown, but at least half as many. */
const LINE_LENGTH = 100;
/** Earlier writes are shown for the fields that this many of the most relevant lines read. */
const READERS_MAX = 3;
/** Nearly every line mentions this field, in which a part keeps its own data. */
const PRIVATE_FIELDS = '.own';

/** Returns what the submission did in a failure, or undefined if the failure has no recorded path. */
export async function findPath(
  first: RecordedCase,
  failure: FailureFacts,
  statements: readonly Statement[],
  exports: readonly string[],
  markedLines: readonly number[],
): Promise<FailurePath | undefined> {
  const chosen = chooseTurns(first, failure, markedLines[0]);
  if (!chosen) return undefined;
  const { deciding, related, listed } = chosen;
  const examined = related === undefined ? [deciding] : [deciding, related];
  const recorded = await first.including(examined, listed);
  if (!recorded) return undefined;
  const reached = recorded.rerun.reached.flatMap((id) => statements[id] ?? []);
  const isIn = (list: readonly Statement[], name: string): boolean =>
    list.some((one) => one.function === localNameOf(name));
  const names = [
    ...reached.flatMap(({ reads, writes }) => [...reads, ...writes]),
    ...recorded.rerun.executions.flatMap(({ changed }) => changed),
  ];
  return {
    excerpt: excerptOf(recorded, chosen, cluesOf(failure, markedLines)),
    calls: inOrder([...examined, ...listed]).map((turn) => ({
      ...recorded.wholePathOf(turn),
      ...(turn === deciding && { isDeciding: true }),
    })),
    uncalled: exports.filter((name) => isIn(statements, name) && !isIn(reached, name)),
    usedFields: [...new Set(names)]
      .filter((name) => /^\.\w+$/.test(name))
      .map((name) => name.slice(1))
      .sort(),
  };
}

function cluesOf({ cause, rows, got = '', violation = '' }: FailureFacts, markedLines: readonly number[]): Clues {
  const words = `${got} ${violation}`.replaceAll(/\{.*\}/g, '').match(/\w+/g) ?? [];
  const { field, details = {} } = rows?.[0]?.mismatch ?? {};
  const wrongFields = [field, ...Object.values(details)].flatMap((path) =>
    typeof path === 'string' ? path.split('.').slice(-1) : [],
  );
  const names = [...words.map((word) => `.${word}`), ...wrongFields.flatMap((name) => [name, `.${name}`, `${name}:`])];
  return {
    markedLines,
    words: new Set(names.filter((name) => name !== PRIVATE_FIELDS)),
    function: localNameOf(cause?.function),
  };
}

function excerptOf(recorded: RecordedCase, { deciding, related }: ChosenTurns, clues: Clues): readonly CallPath[] {
  const rank = (turn: number, words = clues.words): readonly ExecutedLine[] =>
    rankLines(recorded.linesOf(turn), turn, { ...clues, words });
  const fitting = (lines: readonly ExecutedLine[], countMax: number): readonly ExecutedLine[] => {
    let room = countMax * LINE_LENGTH;
    return lines.slice(0, countMax).filter((line, i) => {
      const { text, notes } = recorded.describe(line, line.turn);
      room -= text.length + notes.join().length;
      return room >= 0 || i < countMax / 2;
    });
  };
  // Only its arguments tell which of several calls of a pure function this is.
  const isAmbiguous = recorded.nodeOf(deciding) === undefined && recorded.rerun.turns.length > 1;
  const header = isAmbiguous ? recorded.linesOf(deciding).slice(0, 1) : [];
  const main = [...fitting(rank(deciding), LINES_MAX.deciding - header.length), ...header];
  const isNew = (line: ExecutedLine): boolean =>
    !main.some(
      (shown) => shown.root === line.root || (shown.line === line.line && shown.notes.join() === line.notes.join()),
    );
  const readFields = new Set(main.flatMap(({ reads }) => [...reads].filter((name) => name.startsWith('.'))));
  const ofRelated = related === undefined ? [] : fitting(rank(related, readFields).filter(isNew), LINES_MAX.related);
  const writes =
    ofRelated.length > 0 ? [] : earlierWrites(recorded, deciding, main, clues).filter(isNew).slice(0, LINES_MAX.writes);
  const ranked = [
    ...main.slice(0, READERS_MAX),
    ...ofRelated.slice(0, 1),
    ...main.slice(READERS_MAX),
    ...ofRelated.slice(1),
    ...writes,
  ];
  const turnOf = (line: ExecutedLine): number =>
    main.includes(line) ? deciding : ofRelated.includes(line) ? (related ?? line.turn) : line.turn;
  return inOrder(ranked.map(turnOf)).map((turn) => {
    const all = recorded.linesOf(turn);
    const lines = ranked.filter((line) => turnOf(line) === turn).sort((a, b) => a.index - b.index);
    const functions = lines.flatMap(({ root }) => all.find((line) => line.root === root)?.function ?? []);
    return {
      ...recorded.headingOf(turn),
      functions: [...new Set(functions)],
      ...(turn === deciding && { isDeciding: true }),
      lines: lines.map((line) => ({ ...recorded.describe(line, turn), rank: ranked.indexOf(line) })),
      ...(all.some((line) => line.kind !== 'entry' && !lines.includes(line)) && { isShortened: true }),
    };
  });
}

/** Returns the lines of earlier turns that last changed the fields that the failure names, or that the `main` lines read. */
function earlierWrites(
  recorded: RecordedCase,
  deciding: number,
  main: readonly ExecutedLine[],
  { words }: Clues,
): readonly ExecutedLine[] {
  const ofNode = recorded.lines.filter(
    ({ turn }) => turn <= deciding && recorded.nodeOf(turn) === recorded.nodeOf(deciding),
  );
  const nodes = nodeNamesIn(main.flatMap(({ notes }) => notes));
  const lastWrite = (name: string, before: number): readonly ExecutedLine[] => {
    const writes = ofNode.filter(({ index, changed }) => index < before && changed.has(name));
    // A loop may have written the same field for every server.
    const latest = writes.filter(({ turn }) => turn === writes.at(-1)?.turn);
    const line = latest.findLast(({ changed }) => nodes.some((node) => changed.has(node))) ?? latest.at(-1);
    return line && line.turn < deciding && name !== PRIVATE_FIELDS ? [line] : [];
  };
  return [
    ...new Set([
      ...[...words].flatMap((name) => lastWrite(name, Infinity)),
      ...main.slice(0, READERS_MAX).flatMap(({ reads, index }) => [...reads].flatMap((name) => lastWrite(name, index))),
    ]),
  ];
}

function inOrder(turns: readonly number[]): readonly number[] {
  return [...new Set(turns)].sort((a, b) => a - b);
}
