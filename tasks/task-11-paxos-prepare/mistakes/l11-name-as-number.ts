import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NAME-AS-NUMBER',
  title: 'the names are compared as if they were numbers, which gives NaN',
  fix: "A name such as C1 is a string, so subtracting two of them doesn't work. Compare them with < and >, and return -1, 0 or 1.",
  step: 1,
};
