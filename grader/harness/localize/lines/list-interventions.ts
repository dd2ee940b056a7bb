import { changesFor, otherOperators } from './interventions.ts';
import { faultyHits, localNameOf, unsavedChanges, type Observation } from './observation.ts';
import type { Intervention, ProbeReport } from './probes.ts';

/**
 * Lists the changes to try, the most promising first, because long runs allow only a few. In a table row, an earlier
 * call may have stored the wrong value. In a cluster run, only the faulty event and function are changed.
 */
export function listInterventions(
  observation: Observation,
  { reached, substitutes }: Pick<ProbeReport, 'reached' | 'substitutes'>,
): readonly Intervention[] {
  const { failure, probes, hits, faultyTurn } = observation;
  // Without a faulty event, as in a long stall, only an `await` that blocks other work is worth the reruns.
  if (hits.length === 0)
    return [...reached].flatMap(([probe, classes]) =>
      changesFor(probes[probe], classes).includes('no-wait') ? [{ probe, change: 'no-wait' }] : [],
    );
  const isRow = failure.rows !== undefined;
  const blamed = localNameOf(failure.cause?.function);
  const earlier = isRow ? reached.keys() : hits.filter((hit) => hit.function === blamed).map(({ probe }) => probe);
  const candidates = [...new Set([...faultyHits(observation).map(({ probe }) => probe), ...earlier])];
  const unsaved = unsavedChanges(observation).filter(({ turn }) => isRow || turn === faultyTurn);
  const perCandidate = (list: (probe: number) => readonly Omit<Intervention, 'probe'>[]): readonly Intervention[] =>
    candidates.flatMap((probe) => list(probe).map((change) => ({ probe, ...change })));
  return [
    ...[...new Set(unsaved.map(({ probe }) => probe))].map((probe): Intervention => ({ probe, change: 'persist' })),
    ...perCandidate((id) => changesFor(probes[id], reached.get(id) ?? []).map((change) => ({ change }))),
    ...perCandidate((id) => otherOperators(probes[id])),
    ...perCandidate((id) => (substitutes.get(id) ?? []).map((replacement) => ({ change: 'substitute', replacement }))),
  ];
}
