import { expect, test } from 'vitest';
import type { Arrow, DiagramRow } from '../../../explain/diagram/diagram.ts';
import { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { timelineAt } from './timeline-model.ts';

/** Three nodes take turns, one per row. */
function runOf(rows: number, arrows: readonly Partial<Arrow>[]): DiagramIndex {
  return new DiagramIndex({
    nodes: [{ id: 'S1' }, { id: 'S2' }, { id: 'S3' }],
    eras: [],
    rows: Array.from({ length: rows }, (_, at): DiagramRow => ({
      at,
      node: at % 3,
      mark: 'message',
      opening: { kind: 'arrival' },
      label: 'ping',
      lines: [],
    })),
    arrows: arrows.map((arrow) => ({ from: 0, sender: 0, receiver: 1, label: 'ping', ...arrow })),
    partitions: [],
    ending: null,
  });
}

test.each([
  [{ to: 4 }, 'delivered', 4],
  [{ fate: 'lost' }, 'lost', 0],
  [{ fate: 'cut', lostIn: 3, dueAt: 3 }, 'lost', 3],
  [{ dueAt: 9 }, 'pending', 0],
  [{ fate: 'held' }, 'pending', 0],
  [{}, 'pending', 0],
] as const)('a message with %j is %s, and ends in row %i', (arrow, outcome, endRow) => {
  expect(timelineAt(runOf(5, [arrow]), 4, { first: 0, last: 4 }).messages).toMatchObject([{ outcome, endRow }]);
});

test('marks the rows and the delivered messages that led to the cursor', () => {
  const run = runOf(6, [{ to: 1 }, { receiver: 2, to: 2 }, { fate: 'lost' }]);
  const { rows, messages } = timelineAt(run, 4, { first: 0, last: 5 });
  expect(rows.map(({ relation }) => relation)).toEqual(['past', 'past', 'aside', 'aside', 'now', 'later']);
  expect(messages.filter(({ relation }) => relation === 'past')).toMatchObject([{ endRow: 1 }]);
});

test('selects only the messages that touch a range of a long run', () => {
  const shortOnes = Array.from({ length: 19_999 }, (_, from) => ({ from, to: from + 1 }));
  const run = runOf(20_000, [...shortOnes, { from: 3, to: 10_001 }, { from: 9990, to: 10_050 }]);
  const { messages } = timelineAt(run, 19_999, { first: 10_000, last: 10_001 });
  expect(messages.map(({ arrow }) => arrow.from).sort((a, b) => a - b)).toEqual([3, 9990, 9999, 10_000, 10_001]);
});
