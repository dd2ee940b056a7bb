import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-JSON-COPY',
  title: 'the snapshot loses the contents of a Map or Set',
  fix: 'Copy with structuredClone, in both takeSnapshot and restore. JSON.stringify turns a Map or Set into an empty object.',
  step: 2,
};
