import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-VALID-REJECTED',
  title: 'isValidNewView asks for more than a correct primary provides',
  fix: "Accept any 2f + 1 or more signers and an empty list of pre-prepares, whatever this replica's own view and messages are. If you compare requests, compare their digests.",
  step: 6,
};
