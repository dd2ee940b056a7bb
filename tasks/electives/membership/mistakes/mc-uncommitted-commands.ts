import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-UNCOMMITTED-COMMANDS',
  title: 'a request is rejected because an ordinary entry is uncommitted',
  fix: "Compare commitIndex only with the entry that a check is about, never with the log's last index. On a busy cluster, some command is always uncommitted.",
  step: 3,
};
