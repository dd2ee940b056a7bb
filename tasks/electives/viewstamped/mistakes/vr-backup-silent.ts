import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-BACKUP-SILENT',
  title: 'only the primary responds to a Recovery',
  fix: 'Let a backup respond too, with its view and the nonce but no log. The restarted replica needs f + 1 responses to learn the latest view.',
  step: 4,
};
