import { clip } from '../../harness/protocol/value-text.ts';
import type { LinkText } from '../chain/link.ts';
import type { Step } from '../chain/execution-graph.ts';
import type { PathLine } from '../recorder/call-path.ts';
import { joinLines, TEXT_LENGTH_MAX } from '../recorder/executed-lines.ts';
import type { FoundWrite } from './find-writes.ts';

/** Of a longer statement that spans lines, only the line with the value is shown. */
const JOINED_LENGTH_MAX = 130;
/** These lines begin a block, but are no statements that the recorder sees. */
const BLOCK_START = /^\s*(\}\s*)?(else|case|default|try|catch|finally|do|for)\b/;
const CASE_LABEL = /^\s*(case\b.*|default):\s*$/;

/** A line that explains a failure, with the execution whose value it shows. */
export interface ListedLine
  extends
    LinkText,
    Required<Pick<PathLine, 'rank'>>,
    Pick<PathLine, 'iteration' | 'isContext' | 'remark' | 'callsHelper' | 'isKept'> {
  readonly step: Step;
  /** All statements that ran on the line in its pass. */
  readonly executions: readonly Step[];
  /** The write of an earlier era whose value it reads. */
  readonly leftover?: FoundWrite;
}

export function describeListedLine(
  { step: _, leftover: _leftover, executions, ...listed }: ListedLine,
  source: readonly string[],
): PathLine {
  const line = Math.min(...executions.map(({ statement }) => statement.line));
  const lastLine = Math.max(...executions.map(({ statement }) => statement.lastLine));
  const whole = joinLines(source.slice(line - 1, lastLine));
  const single = clip(source[listed.line - 1]?.trim() ?? '', TEXT_LENGTH_MAX);
  return {
    ...listed,
    ...(whole.length <= JOINED_LENGTH_MAX || line === lastLine
      ? { line, lastLine, text: whole }
      : { lastLine: listed.line, text: single }),
    depth: indentOf(source[line - 1]),
  };
}

/** Adds the `else`, `case` and similar lines around a function's lines, and turns their indents into depths. */
export function withBlockStarts(
  lines: readonly PathLine[],
  source: readonly string[],
  firstLine: number,
): readonly PathLine[] {
  const all = lines.flatMap((one, i) => {
    const starts: PathLine[] = [];
    let { depth } = one;
    for (let line = one.line - 1; line > (lines[i - 1]?.lastLine ?? firstLine); line--) {
      const text = source[line - 1] ?? '';
      // Any of several labels may be the one that matched.
      const isFurtherLabel = starts[0]?.line === line + 1 && CASE_LABEL.test(text) && indentOf(text) === depth;
      if (!isFurtherLabel && (!BLOCK_START.test(text) || indentOf(text) >= depth)) continue;
      depth = indentOf(text);
      starts.unshift({
        line,
        lastLine: line,
        text: joinLines([text]),
        depth,
        notes: [],
        rank: Number.MAX_SAFE_INTEGER,
      });
    }
    return [...starts, one];
  });
  const indents = [...new Set(all.map(({ depth }) => depth))].sort((a, b) => a - b);
  return all.map((one) => ({ ...one, depth: indents.indexOf(one.depth) }));
}

export function indentOf(text = ''): number {
  return text.search(/\S/);
}
