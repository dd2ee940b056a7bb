import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-PARTIAL-CHECKSUM',
  title: 'the checksum covers only a part of the message, so some flipped bits go unnoticed',
  fix: "Pass the whole message to digest, on both sides. A bit can flip in any value, and in a field's name.",
  step: 6,
};
