import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-SILENT-MOVE',
  title: 'a replica moves to a view without broadcasting its own StartViewChange',
  fix: "Broadcast a StartViewChange on every move, whether a timeout or another replica's message caused it. The others need it for their count.",
  step: 1,
};
