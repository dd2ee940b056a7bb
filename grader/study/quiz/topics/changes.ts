import type { CodeChange } from '../../../workbook/code-change.ts';
import type { QuizQuestion } from '../question.ts';

const DEFINITIONS =
  'Messages can be lost, delayed, duplicated and reordered, and servers can crash and restart with their disks. Answer "safety" if something wrong can happen, such as a lost commit or two decisions. Otherwise, answer "liveness" if the cluster can stay stuck although the network has recovered and enough servers for the original protocol are running, and "nothing" if it is at worst slower.';

/** What does this change to the code break? The question has no code, which would give away a reference solution. */
export function changeQuestion(change: CodeChange): QuizQuestion {
  const { name, task, protocol, description, breaks, explanation, events, card, puzzle } = change;
  return {
    setting: [
      `An implementation of ${protocol} is changed in one way, and otherwise follows its paper. ${description}`,
    ],
    assumptions: DEFINITIONS,
    figures: [],
    prompt: 'What does this change break?',
    form: { kind: 'one', options: ['safety', 'liveness', 'nothing'] },
    key: [breaks],
    witnesses: [{ text: explanation, ...(events.length > 0 && { events }) }],
    misconceptions: [],
    study: { lesson: task, card, ...(puzzle !== undefined && { puzzle }) },
    change: name,
  };
}
