import { cut } from './cut.ts';
import type { ReportCard } from './report-card.ts';

/** It refuses results of more than a megabyte. */
const BYTES_MAX = 1_000_000;
/** Lengths that texts are cut to, one after the other, until it all fits. */
const LENGTHS = [Infinity, 20_000, 2_000, 200, 0];

/** `results.json` of an external grader. What isn't gradable costs no attempt: a file that can't be loaded, or a fault of ours. */
export function prairielearn(card: ReportCard) {
  const documents = LENGTHS.map((most) => () => resultOf(card, most));
  const fits = documents.find((write) => Buffer.byteLength(JSON.stringify(write(), null, 2)) < BYTES_MAX);
  return (fits ?? (() => resultOf({ ...card, tests: [] }, 0)))();
}

function resultOf({ withheld, summary, isLoaded, tasks, tests, points, maxPoints }: ReportCard, most: number) {
  const message = cut(summary, most);
  // It shows an error as one paragraph, and the message as it is written.
  const [error = ''] = (withheld ?? tasks.find(({ problem }) => problem)?.problem?.message ?? '').split('\n');
  if (withheld !== null || !isLoaded) return { gradable: false, format_errors: [cut(error, most)], message };
  return {
    gradable: true,
    score: maxPoints === 0 ? 0 : points / maxPoints,
    message,
    tests: tests.map((test) => ({
      name: test.label,
      description: test.source,
      points: test.points,
      max_points: test.maxPoints,
      message: cut(test.message, most),
      output: cut(test.output, most),
    })),
  };
}
