import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-STACKS-SWAPPED',
  title: "the report gets the two stacks' results in the wrong order, or one stack's results twice",
  fix: "Run 'raft' and 'multi-paxos' once each, and pass Raft's results to buildReport first. It tells the stacks apart only by their position.",
  step: 5,
  affects: ['runComparison'],
};
