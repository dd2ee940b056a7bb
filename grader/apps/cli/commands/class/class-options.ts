import { runOptions } from '../../options.ts';

/** Options shared by `grade class` and `grade class merge`. */
export const outputOptions = {
  out: {
    type: 'string',
    requiresArg: true,
    demandOption: true,
    describe: 'Output folder of one assignment; reuse it to resume or correct',
  },
  format: {
    type: 'string',
    requiresArg: true,
    describe: "Additional formats for each submission's result, such as gradescope,junit (not classroom50)",
  },
} as const;

const { seeds, seed, unsafe } = runOptions;

export const classOptions = {
  ...outputOptions,
  tasks: {
    type: 'string',
    requiresArg: true,
    describe:
      'The tasks that make up a full mark, such as 3,4 or all,membership (first run: the numbered tasks that anybody has begun)',
  },
  people: {
    type: 'string',
    requiresArg: true,
    describe: 'The roster as CSV; a Canvas gradebook or Moodle worksheet is written back with the marks',
  },
  teams: { type: 'boolean', describe: "A student's submission counts for their whole group on the roster" },
  column: {
    type: 'string',
    requiresArg: true,
    describe: 'The assignment to fill in, if the Canvas gradebook has several',
  },
  due: {
    type: 'string',
    requiresArg: true,
    describe:
      'The deadline, such as 2026-12-20, "2026-12-20 18:00 Europe/Berlin" or 2026-12-20T18:00-05:00. Late work is left out, unless you give --late-penalty',
  },
  zone: {
    type: 'string',
    requiresArg: true,
    describe: 'Time zone for times without one; defaults to the zone of --due',
  },
  'late-penalty': {
    type: 'string',
    requiresArg: true,
    describe: 'Grade late work too, and deduct this much per started day, such as 10%',
  },
  grace: {
    type: 'string',
    requiresArg: true,
    describe: 'Work is still punctual this long after the deadline or an extension, such as 15m or 2h',
  },
  'all-late': {
    type: 'boolean',
    describe: "Give all files of a late submission the roster's time, instead of holding the mark if there are several",
  },
  only: {
    type: 'string',
    requiresArg: true,
    describe: "Grade one submission, given by its name in scores.csv or an author's full name, id, login or email",
  },
  'take-best': {
    type: 'boolean',
    describe: 'Count the best version of a file whose versions have no known order, instead of holding the mark',
  },
  choose: {
    type: 'string',
    requiresArg: true,
    describe: 'With --only: grade this file among the versions of its task',
  },
  'accept-time': {
    type: 'boolean',
    describe:
      'With --only: confirm that the submission time is right, although the code has changed since the last run',
  },
  mark: {
    type: 'string',
    requiresArg: true,
    describe: "With --only: set the mark by hand, on the gradebook's scale or else in points; none withdraws it",
  },
  reason: {
    type: 'string',
    requiresArg: true,
    describe: 'The reason for --mark, which the student will see unless teammates share the report',
  },
  settings: {
    type: 'string',
    requiresArg: true,
    describe: 'Reuse the seeds, tasks, roster and deadline of this results folder',
  },
  shard: {
    type: 'string',
    requiresArg: true,
    describe: 'Grade one part of the class, such as 2/4; `class merge` combines the parts',
  },
  seeds,
  seed: { ...seed, describe: 'First seed (default: random, and printed)' },
  unsafe: { ...unsafe, describe: 'Run the submissions without the sandbox' },
} as const;
