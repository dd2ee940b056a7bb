import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-OWN-PRE-PREPARE',
  title: 'the primary does not record its own pre-prepare, so it never prepares the request',
  fix: 'In onRequest, store the pre-prepare in its slot as accepted. The primary does not receive its own multicast.',
  step: 3,
};
