import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-MEMBER-WAITS',
  title: 'a member may campaign only while its configuration is committed, or only while it is uncommitted',
  fix: 'Let a member campaign in any case. Whether the configuration is committed matters only for a non-member.',
  step: 2,
};
