import { groupBy } from '../../../base/group-by.ts';

export type CourseSystem = 'moodle' | 'blackboard' | 'nbgrader' | 'brightspace' | 'canvas' | 'gradescope';

/** The fields parsed from the name that a course system has given to a downloaded file or folder. */
export interface SystemName {
  readonly system: CourseSystem;
  /** The same for all attempts of one person, and different for namesakes. */
  readonly id: string;
  /** The name or login of a person or group. */
  readonly name: string;
  /** The system's number for that person or group. */
  readonly number: string | null;
  /** The name that the student gave the file; null for a folder. */
  readonly file: string | null;
  /** The submission time as written, if the name contains one. */
  readonly time: string | null;
  /** Canvas's attachment id, which grows with each upload; 0 elsewhere. */
  readonly order: number;
  /** The system itself has marked it as late. */
  readonly isLate: boolean;
}

/** Prefixes match lazily, because students choose the end of a name. */
const patterns: readonly (readonly [CourseSystem, RegExp])[] = [
  // Ada Lovelace_10001_assignsubmission_file, as a folder or before each file's name
  ['moodle', /^(?<who>.+?)_(?<number>\d+)_assignsubmission_[a-z]+(?:_(?<file>.+)|_)?$/],
  // The default group has no id: Default group_assignsubmission_file
  ['moodle', /^(?<who>[^_]+)_assignsubmission_[a-z]+(?:_(?<file>.+)|_)?$/],
  // Homework 3_alovelace_attempt_2026-12-20-23-59-01_commitment.ts, or the receipt with .txt after the time.
  // Logins may contain underscores, so the id includes the assignment's title.
  ['blackboard', /^(?<id>.+?_(?<who>[^_]+))_attempt_(?<at>\d{4}-\d\d-\d\d-\d\d-\d\d-\d\d)(?:_(?<file>.+)|\.txt)$/],
  // ada+hw3+2026-12-20 23:59:01.123456 UTC+x1y2
  [
    'nbgrader',
    /^(?<who>[^+]+)\+[^+]+\+(?<at>\d{4}-\d\d-\d\d[ T_]\d\d[:_]\d\d[:_]\d\d(?:\.\d+)?(?: [A-Z]{3,5})?)(?:\+.*)?$/,
  ],
  // 10001-20001 - Ada Lovelace - Dec 20, 2026 1159 PM - commitment.ts
  [
    'brightspace',
    /^(?<number>\d+)-\d+ ?- ?(?<who>.+?) ?- ?(?<at>(?:[A-Z][a-z]{2,8} \d{1,2}|\d{1,2} [A-Z][a-z]{2,8}),? \d{4} \d{1,2}[:_]?\d\d [AP]M)(?: ?- ?(?<file>.+))?$/,
  ],
  // Anonymous grading: anon_x1Y2z_20001_commitment.ts
  ['canvas', /^(?<late>LATE_)?(?<who>anon_[^_]+)_(?<order>\d+)_(?<file>.+)$/],
  // lovelaceada_LATE_10001_20001_commitment-1.ts; a name without Latin letters may be left empty
  ['canvas', /^(?<who>[^_]*)_(?<late>LATE_)?(?<number>\d+)_(?<order>\d+)_(?<file>.+)$/],
  // Text typed into a field: lovelaceada_10001_text.html
  ['canvas', /^(?<who>[^_]+)_(?<late>LATE_)?(?<number>\d+)_(?<file>(?:text|link)\.html)$/],
];

/** What follows the name in Canvas. A name may contain underscores and numbers too, as in `group_3_103_5003_a.ts`. */
const CANVAS_SUFFIX = /_(?=(?<late>LATE_)?(?<number>\d+)_(?<order>\d+)_(?<file>.+)$)/g;

/** Rates a reading of a Canvas name: 0 if the id is not on the roster, 1 if it is, and 2 if the name agrees. */
export type RosterMatchScorer = (name: string, id: string) => number;

/**
 * Parses the names that a course system generated. A name that fits several systems is parsed as the most common one in
 * the download, so a student can't fake a time or identity by imitating another system's names.
 */
export function parseSystemNames(
  names: readonly string[],
  scoreMatch: RosterMatchScorer = () => 0,
): ReadonlyMap<string, SystemName> {
  // `readings` are a name's possible interpretations, one for each pattern that matches.
  const parsed = names.map((name) => ({
    name,
    readings: [...readCanvasByRoster(name, scoreMatch), ...matchPatterns(name)],
  }));
  const bySystem = groupBy(parsed, ({ readings }) => readings.map(({ system }) => system));
  const count = ({ system }: SystemName): number => bySystem.get(system)?.length ?? 0;
  return new Map(
    parsed.flatMap(({ name, readings }) => {
      const [best] = readings.toSorted((a, b) => count(b) - count(a));
      return best ? [[name, best] as const] : [];
    }),
  );
}

function matchPatterns(name: string): readonly SystemName[] {
  return patterns.flatMap(([system, pattern]) => {
    const groups = pattern.exec(name)?.groups;
    return groups ? toSystemName(system, groups) : [];
  });
}

/**
 * Finds the end of a name with underscores by the roster's ids. The first reading with a known id wins unless a later
 * one fits better, since students choose the end of a name.
 */
function readCanvasByRoster(name: string, scoreMatch: RosterMatchScorer): readonly SystemName[] {
  const readings = [...name.matchAll(CANVAS_SUFFIX)].map(({ groups, index }) =>
    toSystemName('canvas', { ...groups, who: name.slice(0, index) }),
  );
  const rate = (reading: SystemName): number => scoreMatch(reading.name, reading.number ?? '');
  const [best] = readings.filter((one) => rate(one) > 0).toSorted((a, b) => rate(b) - rate(a));
  return best?.name.includes('_') && !/_(?:assignsubmission|attempt)_|_LATE$/.test(best.name) ? [best] : [];
}

function toSystemName(
  system: CourseSystem,
  { who = '', id, number, at, order, late, file }: Partial<Record<string, string>>,
): SystemName {
  return {
    system,
    id: id ?? (number === undefined ? who : `${who}_${number}`),
    name: who,
    number: number ?? null,
    file: file ?? null,
    time: at ?? null,
    order: Number(order ?? 0),
    isLate: late !== undefined,
  };
}

/**
 * Returns the file name that makes a bulk upload attach feedback to this upload; undefined if unsupported. Canvas shows
 * feedback under the name of the student's file, so it must be of the same kind: a zip, or text for a code editor.
 */
export function feedbackName({ system, id, number, order, file }: SystemName): string | undefined {
  if (system === 'moodle' && number !== null) return `${id}_assignsubmission_file_feedback.html`;
  if (system !== 'canvas' || order === 0) return undefined;
  if (/\.zip$/i.test(file ?? '')) return `${id}_${order}_feedback.zip`;
  return /\.(?:[jt]s|txt|md)$/i.test(file ?? '') ? `${id}_${order}_feedback.md` : undefined;
}
