import { isRecord } from '../../kernel/plain.ts';
import type { FailureFacts } from '../findings.ts';
import type { Repair } from './find-repairs.ts';
import type { Probe, ProbeHit } from './probes.ts';

/** Everything that was observed about one failure. */
export interface LineEvidence {
  readonly failure: FailureFacts;
  readonly probes: readonly Probe[];
  /** The hits up to the end of the faulty turn: a call of a table row, or an event of one node. */
  readonly log: readonly ProbeHit[];
  readonly faultyTurn: number;
  /** The line at which the submission threw, if it did. */
  readonly thrownAt: number | undefined;
  readonly suspicion: ReadonlyMap<number, number>;
  readonly repairs: readonly Repair[];
}

/** A probe together with what was observed when it was hit. */
export type Hit = ProbeHit & Probe;

type Scores = ReadonlyMap<number, number>;

/** How much each clue adds to a line's score. `scoreClues` describes them. Fitted to bugs with known lines. */
const WEIGHTS = {
  repaired: 2,
  bestRepair: 2,
  suspicious: 3,
  executed: 1.5,
  produced: 1,
  decided: 0.25,
  input: 0.75,
  besideOmission: 1.5,
  complex: 1,
  exitedEarly: 1,
  missedWrite: 3,
} as const;
/** A line is dropped if its score is this far below the best. */
const SCORE_GAP_MAX = 2.5;
const LINES_MAX = 3;
const COMPLEX_LINE_PROBES = 8;

export function hitsOf({ log, probes }: LineEvidence): readonly Hit[] {
  return log.map((hit) => ({ ...hit, ...(probes[hit.probe] as Probe) }));
}

/** Returns up to three lines that most likely cause the failure, best first. */
export function rankLines(evidence: LineEvidence): readonly number[] {
  if (evidence.log.length === 0 && evidence.repairs.length === 0) return [];
  const clues = scoreClues(evidence);
  const names = Object.keys(WEIGHTS) as (keyof typeof WEIGHTS)[];
  const ranked = [...sum(names.map((name) => [WEIGHTS[name], clues[name]]))].sort(([, a], [, b]) => b - a);
  const best = ranked[0]?.[1] ?? 0;
  const lines = ranked.filter(([, score], i) => i < 2 || score >= best - SCORE_GAP_MAX).map(([line]) => line);
  const [first, ...others] = lines;
  const assignment = findWrongAssignment(evidence);
  // A change that fixes every sampled case is better evidence than where the wrong value was stored.
  const leading = evidence.repairs[0]?.quality === 1 ? [first, assignment] : [assignment, first];
  const all = [evidence.thrownAt, ...leading, findDelayedLine(evidence, first), ...others];
  return [...new Set(all.filter((line) => line !== undefined))].slice(0, LINES_MAX);
}

/**
 * If a table row rejects the value of a state field, returns the line that last changed that field in the faulty call.
 */
function findWrongAssignment(evidence: LineEvidence): number | undefined {
  const mismatch = evidence.failure.rows?.[0]?.mismatch;
  const name = mismatch?.kind === 'state' ? mismatch.field?.split('.')[0] : undefined;
  return hitsOf(evidence).findLast(
    (hit) => hit.turn === evidence.faultyTurn && isAction(hit) && hit.changes.some(({ field }) => field === name),
  )?.line;
}

/** If the bug is an `await` on this line, returns the statement that it delays, which may never have run. */
function findDelayedLine({ probes, repairs: [best] }: LineEvidence, line: number | undefined): number | undefined {
  const awaited = best?.change === 'no-wait' ? probes[best.probe] : undefined;
  if (!awaited || awaited.line !== line) return undefined;
  return probes.find((probe) => probe.function === awaited.function && probe.line > line)?.line;
}

/** Scores the lines from 0 to 1 for each clue. */
function scoreClues(evidence: LineEvidence): Record<keyof typeof WEIGHTS, Scores> {
  const { probes, repairs, suspicion, faultyTurn, failure } = evidence;
  const hits = hitsOf(evidence);
  // The blamed function may have run well before its mistake became visible.
  const blamedTurn = hits.findLast((hit) => hit.function === failure.cause?.function.split('.').at(-1))?.turn;
  const faultyHits = hits.filter(({ turn }) => turn === (blamedTurn ?? faultyTurn));
  const lineOf = (probe: number): number => probes[probe]?.line ?? 0;
  const all = (some: readonly Hit[]): Scores => maxByLine(some.map(({ line }) => [line, 1]));
  const producers = findProducers(failure, faultyHits);
  const repaired = maxByLine(repairs.map(({ probe, quality }) => [lineOf(probe), quality]));
  const suspicious = maxByLine([...suspicion].map(([probe, score]) => [lineOf(probe), score]));
  const sizes = sum([...suspicion.keys()].map((probe) => [1, new Map([[lineOf(probe), 1]])]));
  const omits = failure.cause?.deviations?.some(({ changed, shouldChange }) => shouldChange && !changed);
  return {
    // Changing the line fixes the failure without breaking other cases.
    repaired,
    // No other line's change does better.
    bestRepair: relativeToBest(repaired),
    // The line, or one of its values, occurs mostly in failing cases.
    suspicious: relativeToBest(suspicious),
    // It ran in the faulty call.
    executed: all(faultyHits),
    // It produced the wrong value or effect.
    produced: all(producers),
    // It is the branch that led there.
    decided: all(producers.flatMap((producer) => findDecider(producer, faultyHits) ?? [])),
    // It computed an input of such a line.
    input: scoreInputs(maxByLine([...repaired, ...all(producers)]), hits),
    // A state change is missing, and this line makes the others.
    besideOmission: all(omits ? faultyHits.filter((hit) => isAction(hit) && hit.changes.length > 0) : []),
    // It is a condition that returned or left a loop, which skips the code after it.
    exitedEarly: all(
      faultyHits.filter(
        ({ role }, i) =>
          role === 'test' && faultyHits[i + 1]?.kind === 'jump' && faultyHits[i + 1]?.line === faultyHits[i]?.line,
      ),
    ),
    // It changed a field after the write that should have saved it.
    missedWrite: all(findChangesAfterWrite(failure, faultyHits)),
    // It compares or computes a lot.
    complex: maxByLine([...sizes].map(([line, size]) => [line, Math.min(1, size / COMPLEX_LINE_PROBES)])),
  };
}

function findChangesAfterWrite({ cause }: FailureFacts, hits: readonly Hit[]): readonly Hit[] {
  const lastWrite = hits.findLastIndex(({ effects }) => effects.some(({ kind }) => kind === 'persist'));
  if (lastWrite < 0 || !cause?.order) return [];
  return hits
    .slice(lastWrite + 1)
    .filter((hit) => isAction(hit) && hit.changes.some(({ field }) => cause.fields?.includes(field)));
}

function isAction({ canAct, changes, effects }: Hit): boolean {
  return canAct === true && changes.length + effects.length > 0;
}

function relativeToBest(scores: Scores): Scores {
  const best = Math.max(...scores.values());
  return new Map([...scores].map(([line, score]) => [line, score / best]));
}

/**
 * Returns the hit that first produced wrong state or a wrong effect. For a wrong result, an error or an omission,
 * returns the point at which the call ended.
 */
function findProducers({ cause, error }: FailureFacts, hits: readonly Hit[]): readonly Hit[] {
  if (error) return hits.slice(-1);
  const deviations = cause?.deviations ?? [];
  const fields = deviations.flatMap(({ field }) => field ?? []);
  const extraEffects = deviations.flatMap(({ kind, value }) =>
    kind === 'extra-effect' && isRecord(value) ? [value['kind']] : [],
  );
  const actions = hits.filter(isAction);
  const wrong = [
    ...fields.map((name) => actions.findLast(({ changes }) => changes.some(({ field }) => field === name))),
    ...extraEffects.map((name) => actions.findLast(({ effects }) => effects.some(({ kind }) => kind === name))),
  ];
  const first = actions.find((hit) => wrong.includes(hit));
  if (first) return [first];
  return hits.slice(-1);
}

/** Returns the last branch condition that the producer's function evaluated before it. */
function findDecider(producer: Hit, hits: readonly Hit[]): Hit | undefined {
  return hits
    .slice(0, hits.indexOf(producer))
    .findLast((hit) => hit.role === 'test' && hit.function === producer.function && hit.line !== producer.line);
}

/**
 * Passes each line's score on to the lines that computed its variables and the results of the helpers that it calls.
 */
function scoreInputs(scores: Scores, hits: readonly Hit[]): Scores {
  const executed = new Set(hits.map(({ line }) => line));
  const definitions = new Map<string, number>();
  const edges: (readonly [user: number, source: number])[] = [];
  for (const [i, { line, function: name, text, isOperand, defines }] of hits.entries()) {
    const previous = hits[i - 1];
    const definition = isOperand ? definitions.get(`${name} ${text?.split(/\W/)[0]}`) : undefined;
    if (definition !== undefined) edges.push([line, definition]);
    if (isOperand && previous?.role === 'result' && previous.turn === hits[i]?.turn) edges.push([line, previous.line]);
    // The end of an expression that spans several lines.
    if (previous?.function === name && previous.kind === 'value')
      for (let inner = line + 1; inner <= previous.line; inner++) if (executed.has(inner)) edges.push([line, inner]);
    if (defines !== undefined) definitions.set(`${name} ${defines}`, line);
  }
  const passOn = (from: Scores, factor: number): Scores =>
    maxByLine(
      edges
        .filter(([user, source]) => user !== source)
        .map(([user, source]) => [source, factor * (from.get(user) ?? 0)]),
    );
  const near = passOn(scores, 1);
  return maxByLine([...near, ...passOn(near, 0.8)]);
}

function maxByLine(entries: readonly (readonly [line: number, score: number])[]): Scores {
  const scores = new Map<number, number>();
  for (const [line, score] of entries) scores.set(line, Math.max(score, scores.get(line) ?? 0));
  return scores;
}

function sum(terms: readonly (readonly [weight: number, scores: Scores])[]): Scores {
  const total = new Map<number, number>();
  for (const [weight, scores] of terms)
    for (const [line, score] of scores) total.set(line, (total.get(line) ?? 0) + weight * score);
  return total;
}
