import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-UNREPORTED',
  title: 'some applied entries are not reported with ctx.apply, such as a noop or a failed command',
  fix: 'Call ctx.apply(index, entry, result) once for every entry, inside the loop and with no condition.',
  step: 2,
};
