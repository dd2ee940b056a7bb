import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-NOT-AWAITED',
  title: 'the report is built before the runs have finished',
  fix: 'Await each benchmarkStack before you call buildReport. forEach does not wait for an async callback, so use a for loop or Promise.all.',
  step: 5,
  affects: ['runComparison'],
};
