import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-TRUNC-FIRST',
  title: 'the compacted log is persisted before the snapshot',
  symptom:
    'After a crash at the wrong moment, the disk has neither the entries nor the snapshot that replaces them. ' +
    'The effects of those entries are lost.',
  why:
    'In memory, the log and the snapshot change together. On disk they may be two writes, with a crash in ' +
    'between. Or the code persists before it sets state.snapshot.',
  hints: [
    'ctx.persist() writes the persistent fields as they are at that moment. Check each of your calls: could ' +
      'the server restart from the disk right after that write?',
    'A server may discard log entries only after the snapshot that covers them is complete (Raft §7). Both the ' +
      'snapshot and the log are persistent state.',
    'Set state.snapshot before the first ctx.persist() that writes the compacted log. One write is enough, ' +
      "after you have set snapshot, log and lastDiscardedIndex. Two writes also work: await the snapshot's " +
      'write, then write the log.',
  ],
  source: 'Raft §7, Fig. 2 (persistent state)',
  step: 3,
  affects: ['compact', 'onInstallSnapshot'],
};
