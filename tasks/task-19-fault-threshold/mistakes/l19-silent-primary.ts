import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-SILENT-PRIMARY',
  title:
    'the attack on progress has the wrong faulty replicas: they must be at most f, and must not include the primary',
  fix: 'Make the last f replicas faulty, and leave steps empty. A silent primary stalls the replicas with any quorum size, so it proves nothing.',
  step: 3,
  affects: ['findAttack'],
};
