import { operandsOf, type Expression, type Statement } from '../path/statements.ts';
import { operandOf, type ExecutionGraph, type Step } from './execution-graph.ts';
import { passesOn, type Link } from './link.ts';

/** What a line's score depends on, besides the line. */
export interface ScoringContext {
  readonly graph: ExecutionGraph;
  /** The step that produced the fact. */
  readonly start: Step;
  /** The function that behaves differently from the reference, if that is known. */
  readonly suspectFunction: string | undefined;
}

interface Trait {
  readonly adjustment: number;
  readonly applies: (link: Link, context: ScoringContext) => boolean;
}

/** The fields by which a message, command or event says what it is. */
const TAG_FIELDS: ReadonlySet<unknown> = new Set(['type', 'kind', 'op']);

/** What makes a line more (negative) or less worth showing. The values follow a fit to model-labelled faulty files. */
const TRAITS = {
  hasOddValue: { adjustment: -2.5, applies: ({ step }) => (step.oddity ?? step.pitfall) !== undefined },
  isInSuspectFunction: {
    adjustment: -2,
    applies: ({ step }, { graph, start, suspectFunction }) =>
      graph.rootFunctionOf(step) === suspectFunction && step.root !== start.root,
  },
  isEarlierMissedWrite: {
    adjustment: -2.5,
    applies: ({ step, isFromEarlierEvent, skipped }) =>
      isFromEarlierEvent === true && !!skipped && !step.statement.isLoop,
  },
  isEarlierWrite: {
    adjustment: -1,
    applies: ({ isFromEarlierEvent, skipped }) => isFromEarlierEvent === true && !skipped,
  },
  isInterrupted: { adjustment: -1.5, applies: ({ step }, { graph }) => graph.isInterrupted(step) },
  isLateWrite: { adjustment: -1.5, applies: ({ isLateWrite }) => isLateWrite === true },
  clears: { adjustment: -1, applies: ({ step }) => clears(step.statement) },
  letsPass: { adjustment: 0.75, applies: ({ step, skipped }) => step.statement.kind === 'condition' && !skipped },
  returns: { adjustment: 0.75, applies: ({ step }) => step.statement.kind === 'return' },
  copiesField: {
    adjustment: 1,
    applies: ({ step: { statement } }) => statement.kind === 'definition' && statement.expression?.kind === 'name',
  },
  iterates: {
    adjustment: 1,
    applies: ({ step: { statement }, skipped }) =>
      statement.kind === 'item' || (statement.kind === 'subject' && !skipped),
  },
  dispatches: { adjustment: 2, applies: ({ step }) => dispatches(step.statement) },
  visitsPeers: {
    adjustment: 4,
    applies: ({ step: { statement }, note, skipped }) =>
      !note &&
      !skipped &&
      statement.reads.includes('.peers') &&
      (statement.kind === 'subject' || statement.expression?.operator === 'forEach'),
  },
  passesOn: { adjustment: 2.5, applies: passesOn },
  findsStateObject: { adjustment: 3, applies: ({ step }) => findsStateObject(step) },
} satisfies Record<string, Trait>;

/** Returns the cost of the path to a line, adjusted by what the line shows. Lower is better. */
export function scoreLink(link: Link, context: ScoringContext): number {
  return Object.values<Trait>(TRAITS).reduce(
    (score, { adjustment, applies }) => score + (applies(link, context) ? adjustment : 0),
    link.cost,
  );
}

/** Whether a statement removes items, or resets a field to a number, null or an empty collection. */
function clears({ expression }: Statement): boolean {
  if (expression?.operator !== '=') return /^(clear|delete|splice)$/.test(expression?.operator ?? '');
  const [, value] = operandsOf(expression);
  return (
    value !== undefined && value.kind !== 'name' && typeof value.literal !== 'string' && operandsOf(value).length === 0
  );
}

/** Whether a statement only asks what kind of message, command or event it has. */
function dispatches({ kind, expression }: Statement): boolean {
  const [left, right] = kind === 'condition' && expression?.kind === 'comparison' ? operandsOf(expression) : [];
  return right?.literal !== undefined && TAG_FIELDS.has(left?.operator ?? left?.parts[0]);
}

/** Whether a step only looks up an object of the state, or tests that it exists, as a helper like `slotOf` does. */
function findsStateObject(step: Step): boolean {
  const { kind, expression } = step.statement;
  if (!expression || step.changes.length > 0) return false;
  const isStateObject = (one: Expression): boolean => operandOf(step, one)?.path !== undefined;
  if (kind !== 'condition') return kind !== 'action' && isStateObject(expression);
  return expression.kind === 'comparison' ? operandsOf(expression).some(isStateObject) : isStateObject(expression);
}
