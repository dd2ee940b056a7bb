import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-REPLY-KIND',
  title: 'a reply is classified by itself, instead of by the request that it answers',
  fix: "Use only requestType and requestHasEntries, which describe the request even for a reply. A reply's own entries are usually empty.",
  step: 1,
};
