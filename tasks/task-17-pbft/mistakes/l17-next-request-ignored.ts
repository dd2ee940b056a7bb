import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-NEXT-REQUEST-IGNORED',
  title: "the primary takes a client's next request for a retry, and gives it no number",
  fix: 'A request is a retry only if its timestamp is not above the last one of that client. Give each request with a higher timestamp a number.',
  step: 4,
};
