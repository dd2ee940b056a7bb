import type { Diagram, DiagramNode, DiagramRow } from '../../../explain/diagram/diagram.ts';
import {
  internalTimerOpening,
  requestOpening,
  RPC_TIMEOUT_OPENING,
  WRITE_OPENING,
  type Opening,
} from '../../../explain/transcript/opening.ts';

type StoredRow = Omit<DiagramRow, 'opening'> & Partial<DiagramRow>;

/** Completes the rows of a diagram that was stored before version 1.2, from their labels and lines. */
export function migrateDiagram(diagram: Omit<Diagram, 'rows'> & { readonly rows: readonly StoredRow[] }): Diagram {
  return {
    ...diagram,
    rows: diagram.rows.map((row) => (isComplete(row) ? row : completeRow(row, diagram.nodes))),
  };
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
