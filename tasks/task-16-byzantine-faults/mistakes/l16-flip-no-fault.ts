import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-FLIP-NO-FAULT',
  title: 'a server that flips bits is not counted towards f if the system uses checksums',
  fix: 'Count it anyway. A checksum turns its corrupted messages into lost ones, so the server is still missing from quorums.',
  step: 7,
};
