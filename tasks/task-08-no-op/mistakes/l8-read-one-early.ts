import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-READ-ONE-EARLY',
  title: 'the leader serves reads as soon as the entries before its no-op are committed, without the no-op itself',
  fix: "Wait until commitIndex reaches the no-op, and make no exception for a fully committed log. If you record the no-op's index, it is the last index after the append.",
  step: 4,
};
