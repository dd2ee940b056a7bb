import { clip } from '../../protocol/value-text.ts';
import type { LinkText } from '../chain/describe-link.ts';
import type { Step } from '../chain/execution-graph.ts';
import type { PathLine } from '../path/call-path.ts';
import { joinLines, TEXT_LENGTH_MAX } from '../path/executed-lines.ts';
import { SLIP_TEXTS } from '../slips/slip-texts.ts';

/** Of a longer statement that spans lines, only the line with the value is shown. */
const JOINED_LENGTH_MAX = 130;

/** A line that explains a failure, with the execution whose value it shows. */
export interface ListedLine
  extends LinkText, Required<Pick<PathLine, 'depth' | 'rank'>>, Pick<PathLine, 'repeat' | 'isContext'> {
  readonly step: Step;
  /** Set for the line of a slip, whose name replaces any remark. */
  readonly isSlip?: true;
}

export function describeListedLine({ step, note, isSlip, ...listed }: ListedLine, source: readonly string[]): PathLine {
  const { line, lastLine } = step.statement;
  const whole = joinLines(source.slice(line - 1, lastLine));
  const single = clip(source[listed.line - 1]?.trim() ?? '', TEXT_LENGTH_MAX);
  return {
    ...listed,
    ...(whole.length <= JOINED_LENGTH_MAX || line === lastLine
      ? { line, lastLine, text: whole }
      : { lastLine: listed.line, text: single }),
    notes: note ? [note] : [],
    ...(step.pitfall && note && !isSlip && { remark: SLIP_TEXTS[step.pitfall.kind].remark }),
  };
}
