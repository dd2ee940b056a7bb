import { shortSeed } from '../../../base/seed.ts';
import type { ExampleLine, Failure } from '../../../explain/failure.ts';
import type { SlipKind } from '../../../explain/recorder/javascript-errors.ts';
import type { EventLog, LoggedEvent } from '../../../explain/transcript/event-log.ts';

/** A failure as any release has stored it. Up to 1.4.0, one record had the fields of all kinds. */
export type StoredFailure = Pick<Failure, 'summary'> & {
  readonly [Field in Exclude<keyof Failure, 'example'>]?: Exclude<Failure[Field], undefined>;
} & {
  readonly example?: readonly StoredExampleLine[];
  /** Now the kind `load`. */
  readonly atLoad?: true;
  /** Now `event`. */
  readonly step?: number;
  /** Now `eventLog`, of which these are the rendered lines. */
  readonly schedule?: readonly string[];
  /** Now the stories in `eventLog`. */
  readonly keyEvents?: readonly StoredKeyEvent[];
  /** The line at which the code stopped, among other marked lines. */
  readonly frame?: {
    readonly marks: readonly { readonly line: number; readonly notes: readonly string[] }[];
    readonly source: readonly { readonly line: number; readonly text: string }[];
  };
};

/** `text` and `more` are the event in a transcript's notation. `details` end with the `notes`, in parentheses. */
interface StoredKeyEvent {
  readonly number?: number;
  readonly at: number;
  readonly nodes?: readonly string[];
  /** Set for a completed step. */
  readonly changed?: readonly string[];
  readonly text: string;
  readonly more: readonly string[];
  readonly sentence?: string;
  readonly details?: readonly string[];
  readonly notes?: readonly string[];
}

/** `fields` are the parts at the end of `text`. Each starts with its field's name. */
type StoredExampleLine = ExampleLine & { readonly fields?: readonly string[] };

/** A stored seed of at least this value belongs to a search scenario, which a replay must now select by name. */
const SEARCH_SEED_MIN = 20_000_000_000;

/** The ids in `javascript-errors.ts`. Importing that module would add 5 KB to every page of the site. */
const SLIP_KINDS: Readonly<Record<SlipKind, true>> = {
  'default-sort': true,
  'equal-objects': true,
  'fall-through': true,
  'removal-in-loop': true,
  'postfix-value': true,
  'ordered-undefined': true,
  'falsy-value': true,
  'return-in-loop': true,
  'replicated-time': true,
  'stale-read': true,
};

const TIMED_LINE = /^ *(\d+) ms {2}(.*)$/s;
const BLANK_TIME = ' '.repeat(10);

export function migrateFailure(stored: StoredFailure): Failure {
  const { atLoad, step, schedule, keyEvents, example, ...rest } = withShortSeed(
    withoutUntriedSlip(withoutFrame(stored)),
  );
  const log = schedule ? parseSchedule(schedule) : rest.eventLog;
  const failure = {
    ...rest,
    ...factsInSummary(rest.summary),
    ...(step !== undefined && { event: step }),
    ...(log && { eventLog: log }),
    // Stored key events have no positions, so they are appended. No report shows both them and the other entries.
    ...(keyEvents && { eventLog: [...(log ?? []), ...keyEvents.map(migrateKeyEvent)], hasStory: true as const }),
    ...(example && { example: example.map(migrateExampleLine) }),
  };
  return { ...failure, kind: atLoad ? 'load' : kindOf(failure) } as Failure;
}

/** Earlier releases stored these facts only as words. */
function factsInSummary(summary: string): Pick<StoredFailure, 'hasProcessDied' | 'isSummaryNeutral'> {
  if (summary.startsWith('The code ended the whole process')) return { hasProcessDied: true };
  return summary === 'The code does not behave as this example requires.' ? { isSummaryNeutral: true } : {};
}

/** Infers the kind from the fields, even if one is stored: the loader may have dropped a damaged field that it needs. */
function kindOf({ kind, rows, finding, rule, violation, event, events, during }: StoredFailure): Failure['kind'] {
  if (kind === 'load') return kind;
  if (rows) return 'row';
  if (finding === 'G-HIDDEN-STATE') return 'divergence';
  if (finding === 'MESSAGE-STORM' || finding === 'LIVELOCK') return 'limit';
  if (rule && event !== undefined) return 'violation';
  if (rule && (events ?? violation) !== undefined) return 'stall';
  if (events !== undefined) return 'throw';
  return during === undefined ? 'abort' : 'check';
}

/** Each event has a time column, and its changes are indented below it. */
function parseSchedule(lines: readonly string[]): EventLog {
  const log: LoggedEvent[] = [];
  for (const line of lines) {
    const [, at, timed] = TIMED_LINE.exec(line) ?? [];
    const last = log.at(-1);
    const text = timed ?? (line.startsWith(BLANK_TIME) ? line.slice(BLANK_TIME.length) : line);
    if (last && at === undefined && text !== line && text.startsWith('  '))
      log[log.length - 1] = { ...last, changes: [...(last.changes ?? []), text.slice(2)] };
    else
      log.push({ ...(at !== undefined && { at: Number(at) }), text, ...(text.startsWith('— ') && { isRemark: true }) });
  }
  return log;
}

function migrateKeyEvent(stored: StoredKeyEvent): LoggedEvent {
  const { number, at, nodes: [node] = [], changed, text, more, sentence = text, details, notes = [] } = stored;
  const fieldCount = (details?.length ?? 0) - notes.length;
  return {
    at,
    story: {
      ...(number !== undefined && { number }),
      ...(changed && node !== undefined && { node }),
      sentence,
      details: details?.slice(0, fieldCount) ?? more,
      // Up to 1.1.0, only the copies in `details` had the names of values.
      notes: details?.slice(fieldCount).map((note) => note.slice(1, -1)) ?? notes,
    },
  };
}

function migrateExampleLine({ fields, ...line }: StoredExampleLine): ExampleLine {
  if (!fields) return line;
  const lead = line.text.slice(0, -fields.join(', ').length);
  return { ...line, state: { lead, fields: fields.map((text) => ({ name: text.split(' ')[0] ?? '', text })) } };
}

function withShortSeed(failure: StoredFailure): StoredFailure {
  const { seed, during } = failure;
  if (seed === undefined) return failure;
  const scenario = seed >= SEARCH_SEED_MIN ? during?.split('; ')[0] : undefined;
  return { ...failure, seed: shortSeed(seed), ...(scenario !== undefined && { scenario }) };
}

/** Keeps the line at which the code stopped. A frame's other marks were only suspects. */
function withoutFrame({ frame, ...failure }: StoredFailure): StoredFailure {
  const mark = frame?.marks.find(({ line }) => line === failure.location?.line);
  const text = frame?.source.find(({ line }) => line === mark?.line)?.text.trim();
  if (!mark || !text || failure.path?.excerpt.length) return failure;
  const { line, notes } = mark;
  return { ...failure, stoppingLine: { line, lastLine: line, text, depth: 0, notes } };
}

/** 1.3.0 also named kinds of slip whose correction it had not tried. They prove no line faulty. */
function withoutUntriedSlip(failure: StoredFailure): StoredFailure {
  if (!failure.path?.slip || Object.hasOwn(SLIP_KINDS, failure.path.slip.kind)) return failure;
  const { place, ...rest } = failure;
  const { slip: _, ...path } = failure.path;
  return { ...rest, ...(place && place.proof !== 'slip' && { place }), path };
}
