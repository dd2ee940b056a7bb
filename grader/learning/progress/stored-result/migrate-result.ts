import { shortSeed } from '../../../base/seed.ts';
import type { Diagram, DiagramNode, DiagramRow, Outcome } from '../../../explain/diagram/diagram.ts';
import {
  clientReplyLead,
  internalTimerOpening,
  requestOpening,
  RPC_TIMEOUT_OPENING,
  WRITE_OPENING,
  type Opening,
} from '../../../explain/transcript/opening.ts';
import type { Diagnosis, LoadProblem, TaskResult, TestResult } from '../../../grading/results/model.ts';
import { REWORDED_TESTS } from '../../../grading/workbook/reworded-tests.ts';
import { getOwn } from '../task-records.ts';

interface StoredDiagnosis extends Diagnosis {
  /** The test that shows this mistake, if the counterexample doesn't. */
  readonly foundIn?: string;
}

/** Converts a valid result of any release to today's shape, apart from its failures. A result that already has it is unchanged. */
export function migrateResult(stored: TaskResult): TaskResult {
  const result = withCurrentNames(withFittingDiagnoses(stored));
  const { problem, tests } = result;
  return { ...result, ...(problem && { problem: withCaret(problem) }), tests: tests.map(migrateTest) };
}

/** Earlier releases stored a caret only as a row of the frame. */
function withCaret(problem: LoadProblem): LoadProblem {
  const rows = typeof problem.frame === 'string' && !problem.caret ? problem.frame.split('\n') : [];
  const row = rows.findIndex((one) => /^ *\| *\^$/.test(one));
  return row < 0 ? problem : { ...problem, caret: { row, codeStart: (rows[row] ?? '').indexOf('|') + '| '.length } };
}

function withCurrentNames(result: TaskResult): TaskResult {
  const { counterexample, steps, standIns, tests } = result;
  const table = getOwn(REWORDED_TESTS, result.task) ?? {};
  const added = new Set(tests.filter((test) => test.added).map(({ name }) => name));
  const rename = (name: string): string => (added.has(name) ? name : (getOwn(table, name) ?? name));
  return {
    ...result,
    tests: tests.map((test) => withName(test, rename(test.name))),
    ...(counterexample !== undefined && { counterexample: rename(counterexample) }),
    ...(steps && { steps: steps.map((step) => (step.example ? { ...step, example: rename(step.example) } : step)) }),
    ...(standIns && {
      standIns: standIns.map((part) =>
        part.fails ? { ...part, fails: { ...part.fails, test: rename(part.fails.test) } } : part,
      ),
    }),
  };
}

/** A reworded test was stored with its new wording as `title`. Only a course's title, which differs from the name, stays. */
function withName(test: TestResult, name: string): TestResult {
  const { title, ...untitled } = test;
  return name === test.name && title !== name ? test : { ...untitled, name };
}

/** A mistake that only another test shows doesn't explain the counterexample, so it is unconfirmed. */
function withFittingDiagnoses(result: TaskResult): TaskResult {
  const stored: readonly StoredDiagnosis[] = result.diagnoses ?? [];
  const separate = stored.flatMap(({ foundIn, ...diagnosis }) => (foundIn === undefined ? [] : diagnosis));
  if (separate.length === 0) return result;
  return {
    ...result,
    diagnoses: stored.filter(({ foundIn }) => foundIn === undefined),
    unconfirmedMistakes: [...(result.unconfirmedMistakes ?? []), ...separate],
  };
}

function migrateTest(test: TestResult): TestResult {
  const { diagram, suiteFaults } = test;
  return {
    ...test,
    ...(suiteFaults && { suiteFaults: suiteFaults.map((fault) => ({ ...fault, seed: shortSeed(fault.seed) })) }),
    ...(diagram && { diagram: migrateDiagram(diagram) }),
  };
}

type StoredRow = Omit<DiagramRow, 'opening'> & Partial<DiagramRow>;

/** Updates a stored diagram's rows. Those from before version 1.2 are completed from their labels and lines. */
export function migrateDiagram(diagram: Omit<Diagram, 'rows'> & { readonly rows: readonly StoredRow[] }): Diagram {
  return {
    ...diagram,
    rows: diagram.rows.map((row) => withReplyInParts(isComplete(row) ? row : completeRow(row, diagram.nodes))),
  };
}

/** Earlier releases stored the reply to a row's own request as one phrase. */
function withReplyInParts(row: DiagramRow): DiagramRow {
  const { opening, outcomes } = row;
  const request = opening.kind === 'phrase' ? opening.request : undefined;
  if (request === undefined || !outcomes) return row;
  const lead = clientReplyLead(request);
  const isReply = (outcome: Outcome): outcome is string => typeof outcome === 'string' && outcome.startsWith(lead);
  return { ...row, outcomes: outcomes.map((one) => (isReply(one) ? { request, reply: one.slice(lead.length) } : one)) };
}

function isComplete(row: StoredRow): row is DiagramRow {
  return Boolean(row.opening);
}

function completeRow(row: StoredRow, nodes: readonly DiagramNode[]): DiagramRow {
  const { effect, lines, node = -1 } = row;
  const prints = lines.filter((line) => /^ {2}\w+ prints: /.test(line)).map((line) => line.trim());
  return {
    ...row,
    opening: openingOf(row, nodes[node]?.id),
    ...(effect !== undefined && !effect.startsWith('sends ') && { effectKind: kindOf(effect) }),
    ...(prints.length > 0 && { prints }),
  };
}

/** An action begins with a verb. */
function kindOf(effect: string): 'action' | 'field' {
  return /^[a-z]+s [^→]*$/.test(effect) ? 'action' : 'field';
}

function openingOf({ mark, label }: StoredRow, node: string | undefined): Opening {
  // Any other first word is a name from code, which keeps its case.
  if (node === undefined)
    return {
      kind: 'statement',
      text: label.replace(/^(?=(?:the|all|only|links|after|plan)\b)./, (letter) => letter.toUpperCase()),
    };
  switch (mark) {
    case 'message':
      return { kind: 'arrival' };
    case 'timer':
      if (label === 'RPC times out') return RPC_TIMEOUT_OPENING;
      return label.endsWith(' timer') ? { kind: 'timer', text: label } : internalTimerOpening(label);
    case 'client':
      return requestOpening(label.replace(/^client: /, ''));
    case 'write':
      return WRITE_OPENING;
    default:
      return { kind: mark === 'other' && label !== 'starts' ? 'fallback' : 'phrase', text: label };
  }
}
