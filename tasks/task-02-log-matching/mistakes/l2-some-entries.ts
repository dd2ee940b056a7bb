import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-SOME-ENTRIES',
  title: "only some of the message's entries are stored, but the reply confirms all of them",
  fix: 'Append every entry up to the end of message.entries. Check the bounds of your loop, and that it does not stop after the first append.',
  step: 2,
};
