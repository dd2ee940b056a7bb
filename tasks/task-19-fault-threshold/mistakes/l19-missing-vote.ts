import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-MISSING-VOTE',
  title: 'a faulty replica leaves out a vote that a group needs, such as the commit of the primary',
  fix: 'Send each group a prepare from every faulty backup, and a commit from every faulty replica, including S1. The pre-prepare replaces only the prepare of the primary, not its commit.',
  step: 3,
};
