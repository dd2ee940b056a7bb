import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-ENTRY-SHAPE',
  title: 'the appended value is not a log entry with both a term and a command',
  fix: "Append { term: state.currentTerm, command: { op: 'noop' } }. The no-op is the entry's command, not the entry itself.",
  step: 1,
};
