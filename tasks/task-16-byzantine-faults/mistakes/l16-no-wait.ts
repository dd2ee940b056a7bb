import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-NO-WAIT',
  title: "the script doesn't wait after a timeout or a request, so its messages never arrive in time",
  fix: 'Messages travel only during a wait. Wait 100 ms after each timeout and each request, also before you change the links and at the end.',
  step: 2,
};
