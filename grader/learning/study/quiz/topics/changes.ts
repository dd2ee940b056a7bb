import type { CodeChange } from '../../../../grading/workbook/code-change.ts';
import type { QuizQuestion } from '../question.ts';

const FAULTS =
  'Messages can be lost, delayed, duplicated and reordered. Servers can crash and restart with their disks.';

const DEFINITIONS = [
  { option: 'safety', meaning: 'Something wrong can happen, such as a lost commit or two decisions.' },
  {
    option: 'liveness',
    meaning:
      'It is safe, but can stay stuck although the network has recovered and enough servers for the original protocol are running.',
  },
  { option: 'nothing', meaning: 'It is at worst slower.' },
];

/** What does this change to the code break? The question has no code, which would give away a reference solution. */
export function changeQuestion(change: CodeChange): QuizQuestion {
  const { name, task, protocol, description, assumptions, breaks, explanation, events, card, puzzle } = change;
  return {
    setting: [`An implementation of ${protocol} follows its paper, except for this change:`, description].concat(
      assumptions ?? [],
    ),
    emphasized: 1,
    assumptions: FAULTS,
    definitions: DEFINITIONS,
    figures: [],
    prompt: 'What does this change break?',
    form: { kind: 'one', options: DEFINITIONS.map(({ option }) => option) },
    key: [breaks],
    witnesses: [{ text: explanation, ...(events.length > 0 && { events }) }],
    misconceptions: [],
    study: { lesson: task, card, ...(puzzle !== undefined && { puzzle }) },
    change: name,
  };
}
