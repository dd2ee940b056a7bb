import { clip } from '../../protocol/value-text.ts';
import { chooseLines, findDependences, type ChainLine } from '../chain/find-chain.ts';
import { findLeads } from '../chain/find-leads.ts';
import type { FailureFacts } from '../findings.ts';
import { findSlip } from '../slips/find-slip.ts';
import type { CallPath, FailurePath } from './call-path.ts';
import { chainFactsOf } from './chain-facts.ts';
import { TEXT_LENGTH_MAX } from './executed-lines.ts';
import { remarkOn } from './find-pitfall.ts';
import type { RecordedCase } from './recorded-case.ts';
import type { StepPosition } from './recording.ts';
import { localNameOf, type SourceOutline, type Statement } from './statements.ts';

/** Of a longer example, only the last calls and those of the chain get a whole path. */
const CALLS_MAX = 12;

export interface FoundPath {
  readonly path: FailurePath;
  /** The rerun that has the path's turns in depth. */
  readonly recorded: RecordedCase;
}

/** Returns what the submission did in a failure, or undefined if none of it can be tied to the failure. */
export async function findPath(
  first: RecordedCase,
  failure: FailureFacts,
  { statements, source }: SourceOutline,
  exports: readonly string[],
  stoppingLine: number | undefined,
): Promise<FoundPath | undefined> {
  const leads = findLeads(first, failure, stoppingLine);
  const examined = [...new Set(leads.filter((lead) => lead.source !== 'fallback').map(({ turn }) => turn))];
  const last = Math.max(...leads.map(({ turn }) => turn));
  const listed = first.rerun.outcome.run
    ? (failure.keyEvents ?? []).flatMap(({ number }) => first.turnNumbered(number) ?? [])
    : [...first.rerun.turns.keys()].slice(0, last + 1).slice(-CALLS_MAX);
  const recorded = leads.length > 0 ? await first.including(examined, [...listed, last]) : undefined;
  if (!recorded) return undefined;
  const dependences = findDependences(recorded.rerun, statements, leads, (turn) => recorded.originOf(turn));
  if (!dependences) return undefined;
  const isExample = !recorded.rerun.outcome.run;
  const suspect = await findSlip(dependences, { leads, isExample, passWith: (list) => recorded.passWith(list) });
  const chain = chooseLines(dependences, suspect);
  const deciding = chain.at(-1)?.step;
  if (deciding === undefined) return undefined;
  const reached = recorded.rerun.reached.flatMap((id) => statements[id] ?? []);
  const isIn = (list: readonly Statement[], name: string): boolean =>
    list.some((one) => one.function === localNameOf(name));
  const names = [
    ...reached.flatMap(({ reads, writes }) => [...reads, ...writes]),
    ...recorded.rerun.executions.flatMap(({ changes }) => changes.flatMap(({ path }) => path.map((key) => `.${key}`))),
  ];
  const path: FailurePath = {
    excerpt: excerptOf(recorded, chain, { statements, source }, suspect?.slip.line),
    ...(suspect && { slip: suspect.slip }),
    calls: [...new Set([...chain.map(({ step }) => step.turn), ...listed])]
      .sort((a, b) => a - b)
      .flatMap((turn) =>
        recorded.pathsOf(turn).map((call) => {
          const isDeciding = turn === deciding.turn && (call.steps?.[0] ?? 0) === recorded.firstStepOfPath(deciding);
          return { ...call, ...(isDeciding && { isDeciding }) };
        }),
      ),
    uncalled: exports.filter((name) => isIn(statements, name) && !isIn(reached, name)),
    usedFields: [...new Set(names)]
      .filter((name) => /^\.\w+$/.test(name))
      .map((name) => name.slice(1))
      .sort(),
    chain: chainFactsOf(
      dependences.graph,
      chain.map(({ step }) => step),
    ),
  };
  return { path, recorded };
}

/** Groups the chain's consecutive lines by the call or event in which they ran. A slip's name replaces its line's remark. */
function excerptOf(
  recorded: RecordedCase,
  chain: readonly ChainLine[],
  { source }: SourceOutline,
  slipLine: number | undefined,
): readonly CallPath[] {
  const groups: [ChainLine, ...ChainLine[]][] = [];
  for (const line of chain) {
    const [first] = groups.at(-1) ?? [];
    if (first && isSameEvent(recorded, first.step, line.step) && first.rootStep.turn === line.rootStep.turn)
      groups.at(-1)?.push(line);
    else groups.push([line]);
  }
  return groups.map((lines, i) => ({
    ...headingOf(recorded, lines[0]),
    functions: [...new Set(lines.map(({ rootStep }) => rootStep.statement.function))],
    ...(i > 0 && { isLaterCall: true }),
    ...(lines === groups.at(-1) && { isDeciding: true }),
    lines: lines.map(({ line, note, rank, role, step: { pitfall } }) => ({
      line,
      lastLine: line,
      text: clip(source[line - 1]?.trim() ?? '', TEXT_LENGTH_MAX),
      depth: 0,
      notes: note ? [note] : [],
      ...(pitfall && line !== slipLine && { remark: remarkOn(pitfall) }),
      rank,
      ...(role && { role }),
    })),
    isShortened: true,
  }));
}

function headingOf(recorded: RecordedCase, { step, rootStep }: ChainLine): Omit<CallPath, 'lines'> {
  const { number } = recorded.headingOf(rootStep.turn);
  const continues = number === undefined ? {} : { number };
  return {
    ...recorded.headingOf(step.turn, recorded.firstStepOfPath(step)),
    ...(!isSameEvent(recorded, rootStep, step) && { continues }),
  };
}

function isSameEvent(recorded: RecordedCase, a: StepPosition, b: StepPosition): boolean {
  return a.turn === b.turn && recorded.firstStepOfPath(a) === recorded.firstStepOfPath(b);
}
