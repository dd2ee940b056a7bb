import { parseComparison } from '../learning/study/comparison.ts';
import { parseGlossary } from '../learning/study/glossary.ts';
import { lessonOf } from '../learning/study/lesson.ts';
import type { Workbook } from '../learning/study/workbook.ts';
import { fakeTask } from './fake-task.ts';

const first = fakeTask('task-01-log-replication', { title: 'Log replication', subtrack: 'Log Replication' });
const commitment = fakeTask('task-03-commitment', {
  title: 'Commitment',
  subtrack: 'Log Replication',
  needs: [first.id],
});
const paxos = fakeTask('task-11-paxos', {
  title: 'Paxos <1>',
  subtrack: 'The Paxos Family',
  needs: [first.id, commitment.id],
});

/** A workbook with one example of each kind of study content. */
export const smallWorkbook: Workbook = {
  tasks: [first, commitment, paxos],
  broken: [{ id: 'task-04-x', message: "tasks/task-04-x/task.json can't be used: title." }],
  changed: [],
  reviewOf: () => undefined,
  progress: { [first.id]: { best: 20, last: 20 }, [commitment.id]: { best: 5, last: 2 } },
  lastResults: [],
  practice: { [first.id]: { answers: [], mistakes: {}, named: { 'default-sort': { step: 1 } }, forgotten: {} } },
  lessons: new Map([[paxos.id, '# Paxos\n\n**Goal.** A value can never be *lost* again.']]),
  questions: [
    {
      lesson: lessonOf(commitment),
      isCore: true,
      mistakes: ['L3-OLD-TERM'],
      slug: 'majority',
      question: 'How many of `5` <servers> are a majority?',
      answer:
        'Three, for any two majorities share a server; see [Log replication](../task-01-log-replication/README.md).\n\n- one\n- two',
    },
  ],
  comparisons: [
    parseComparison(
      'this-that',
      '# This, that\n\nBoth.\n\n| | This | That |\n|---|---|---|\n| Cost | a\\|b | `c` |\n\n**Verdict.** None.\n',
    ),
  ],
  glossary: parseGlossary(
    '## quorum\n\nEnough *servers*.\n\n- Also: majority\n- Source: Raft §5\n- Tasks: [3](task-03-commitment/README.md)\n',
  ),
  checklist: [],
  mistakes: [
    {
      id: 'L3-OLD-TERM',
      task: commitment.id,
      file: 'tasks/task-03-commitment/mistakes/l3-old-term.ts',
      title: "copies of an earlier term's entry were counted",
      symptom: 'A committed entry is gone.',
      why: 'A majority holds it.',
      fix: 'Commit what is of the current term.',
      hints: ['Who could still win?', 'Copies of the current term count.', 'Ask for the term.'],
      source: 'Raft §5.4.2',
      signals: [],
    },
  ],
};
