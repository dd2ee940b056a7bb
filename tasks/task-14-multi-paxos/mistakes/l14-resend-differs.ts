import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-RESEND-DIFFERS',
  title: 'a resent accept request differs from the first one',
  fix: "Send the same ballot, slot and value again. Convert a key from Object.entries with Number, and don't await between reading the ballot and the value.",
  step: 6,
};
