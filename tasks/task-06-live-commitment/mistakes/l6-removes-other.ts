import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-REMOVES-OTHER',
  title: 'if no client waits for the applied entry, the waiter of another entry is removed',
  fix: 'Remove nothing if there is no waiter for this index. findIndex then gives -1, and splice(-1, 1) removes the last item.',
  step: 1,
};
