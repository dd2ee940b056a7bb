import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-KEY-ORDER',
  title: 'the digest depends on the order in which keys or fields were written',
  fix: 'Return keyOf(store.values), which sorts keys and fields at every depth. A Map and an object both remember the order of insertion. If you sort yourself, use plain sort(): localeCompare treats some different strings as equal.',
  step: 3,
};
