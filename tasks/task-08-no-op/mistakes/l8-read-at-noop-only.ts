import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READ-AT-NOOP-ONLY',
  title: "the leader stops serving reads when a client's entry is committed after its no-op",
  fix: "Accept any entry from the current term at commitIndex, whatever its command. If you compare commitIndex with the no-op's index, use >=.",
  step: 4,
};
