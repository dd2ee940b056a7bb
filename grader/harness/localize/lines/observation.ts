import type { FailureFacts } from '../findings.ts';
import type { Probe, ProbeHit } from './probes.ts';

/** A probe together with what was observed when it was hit. */
export type Hit = ProbeHit & Probe;

/** What the submission was seen to do in one failure. */
export interface Observation {
  readonly failure: FailureFacts;
  readonly probes: readonly Probe[];
  /** The hits up to the end of the faulty turn: a call of a table row, or an event of one node. */
  readonly hits: readonly Hit[];
  readonly faultyTurn: number;
}

export function toHits(log: readonly ProbeHit[], probes: readonly Probe[]): readonly Hit[] {
  return log.map((hit) => ({ ...hit, ...(probes[hit.probe] as Probe) }));
}

export function faultyHits({ hits, faultyTurn }: Observation): readonly Hit[] {
  return hits.filter(({ turn }) => turn === faultyTurn);
}

/** Whether the hit's own expression changed the state or emitted an effect. */
export function isAction({ canAct, changes, effects }: Hit): boolean {
  return canAct === true && changes.length + effects.length > 0;
}

/** Returns the hits that changed a persistent field with no write after them in their turn, the latest first. */
export function unsavedChanges({ hits }: Observation): readonly Hit[] {
  const savedTurns = new Set<number>();
  return hits.toReversed().filter((hit) => {
    if (hit.effects.some(({ kind }) => kind === 'persist')) savedTurns.add(hit.turn);
    return isAction(hit) && !savedTurns.has(hit.turn) && hit.changes.some(({ isPersistent }) => isPersistent);
  });
}

/** Returns the name by which probes know an export: `termAt` for `log.termAt`. */
export function localNameOf(exportName: string | undefined): string | undefined {
  return exportName?.split('.').at(-1);
}

/** Returns the exported function of each hit, leaving out the hits in helpers. */
export function exportsHit(hits: readonly Hit[], exports: readonly string[]): readonly string[] {
  return hits.flatMap((hit) => exports.find((name) => localNameOf(name) === hit.function) ?? []);
}
