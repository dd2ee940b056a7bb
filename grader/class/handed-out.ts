/** What the name tells that a course's system has given to a file or folder. */
export interface HandedOut {
  /** Whose it is; safe to tell two of one name apart. */
  readonly id: string;
  /** What people call them, or are called in the system. */
  readonly name: string;
  /** The file's own name; null for a folder. */
  readonly file: string | null;
  /** When it was handed in, in milliseconds; null where the name doesn't say. */
  readonly at: number | null;
  /** Grows from one attempt to the next. */
  readonly order: number;
  /** The system itself has marked it as late. */
  readonly isLate: boolean;
}

/**
 * How systems name what they hand out for grading, by example. `who`, `id` or `number` (of the person), `at`, `order`, `late` and `file` are read.
 */
const patterns: readonly RegExp[] = [
  // Moodle: Ada Lovelace_10001_assignsubmission_file, a folder; or each file with that before its name.
  /^(?<who>.+)_(?<number>\d+)_assignsubmission_[a-z]+(?:_(?<file>.+)|_)?$/,
  // Blackboard: Homework 3_alovelace_attempt_2026-12-20-23-59-01_commitment.ts; without a file's name it is a note of the system's own. Names may
  // have the same underscore in them, so all before the attempt tells people apart.
  /^(?<id>.+_(?<who>[^_]+))_attempt_(?<at>\d{4}-\d\d-\d\d-\d\d-\d\d-\d\d)(?:_(?<file>.+)|\.txt)$/,
  // nbgrader's exchange: ada+hw3+2026-12-20 23:59:01.123456 UTC+x1y2
  /^(?<who>[^+]+)\+[^+]+\+(?<at>\d{4}-\d\d-\d\d[ T_]\d\d[:_]\d\d[:_]\d\d(?:\.\d+)?(?: UTC)?)(?:\+.*)?$/,
  // Brightspace: 10001-20001 - Ada Lovelace - Dec 20, 2026 1159 PM - commitment.ts
  /^(?<number>\d+)-\d+ ?- ?(?<who>.+?) ?- ?(?<at>[A-Z][a-z]{2,8} \d{1,2}, \d{4} \d{1,2}:?\d\d [AP]M)(?: ?- ?(?<file>.+))?$/,
  // Canvas: lovelaceada_LATE_10001_20001_commitment-1.ts
  /^(?<who>[^_]+)_(?<late>LATE_)?(?<number>\d+)_(?<order>\d+)_(?<file>.+)$/,
  // Where it hides who they are: anon_x1Y2z_20001_commitment.ts
  /^(?<late>LATE_)?(?<who>anon_[^_]+)_(?<order>\d+)_(?<file>.+)$/,
  // What was typed into a field there: lovelaceada_10001_text.html
  /^(?<who>[^_]+)_(?<late>LATE_)?(?<number>\d+)_(?<file>(?:text|link)\.html)$/,
];

/** Null where the name is no system's. */
export function readName(name: string): HandedOut | null {
  for (const pattern of patterns) {
    const { who, id, number, at, order, late, file } = pattern.exec(name)?.groups ?? {};
    if (who === undefined) continue;
    const time = at === undefined ? null : timeOf(at);
    return {
      id: id ?? (number === undefined ? who : `${who}_${number}`),
      name: who,
      file: file ?? null,
      at: time,
      order: Number(order ?? time ?? 0),
      isLate: late !== undefined,
    };
  }
  return null;
}

/** Reads a time as any of these systems writes it, in this machine's time zone unless it says UTC. */
export function timeOf(text: string): number | null {
  const plain = text
    .trim()
    .replace(
      /^(\d{4}-\d\d-\d\d)[-T _](\d\d)[-:_](\d\d)(?:[-:_](\d\d)(?:\.\d+)?)?/,
      (_, day: string, hours: string, minutes: string, seconds = '00') =>
        `${day}T${hours}:${minutes}:${String(seconds)}`,
    )
    .replace(/ ?(?:UTC|Z)$/, 'Z')
    .replace(/(?<=\d{4} \d{1,2})(?=\d\d [AP]M$)/, ':');
  const time = Date.parse(/^\d{4}-\d\d-\d\d$/.test(plain) ? `${plain}T23:59:59` : plain);
  return Number.isNaN(time) ? null : time;
}

/**
 * Which copy of a file a name stands for: browsers and systems number those that come later, `commitment (1).ts` or `commitment-1.ts`. 0 for
 * the name itself, null for another file. With `.txt` behind it, as Notepad saves it and some systems want it, a file comes right before the same without.
 */
export function copyNumber(name: string, file: string): number | null {
  if (name.length > file.length && /\.txt$/i.test(name)) {
    const copy = copyNumber(name.slice(0, -'.txt'.length), file);
    return copy === null ? null : copy - 0.5;
  }
  const dot = file.lastIndexOf('.');
  const [stem, ending] = [file.slice(0, dot), file.slice(dot)];
  if (!name.startsWith(stem) || !name.endsWith(ending) || name.length < file.length) return null;
  const between = name.slice(stem.length, name.length - ending.length);
  const number = /^(?: ?\((\d{1,3})\)|[-_ ](\d{1,3}))?$/.exec(between);
  return number ? Number(number[1] ?? number[2] ?? 0) : null;
}
