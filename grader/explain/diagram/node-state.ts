import { presentationOf } from '../../harness/protocol/registry.ts';
import type { EraOf, EraRole, DiagramValue, NodeSummary } from '../../harness/protocol/diagram-adapter.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';

/**
 * Returns the fields of a node's state to show in a diagram; none for an empty state, such as an unused disk. `eraOf`
 * numbers each era (a term, ballot, view or round) so that it can be coloured. `rename` shortens value names.
 */
export function fieldsOf(
  state: StateCopy,
  eraOf: EraOf,
  rename: (text: string) => string,
): Readonly<Record<string, DiagramValue>> {
  if (Object.keys(state).length === 0) return {};
  try {
    // `own` holds any extra data that the learner's code stores in the state.
    const { own } = state;
    const described = Object.entries(presentationOf(state).adapter.fields(state, eraOf));
    const fields: Readonly<Record<string, DiagramValue | undefined>> = {
      ...Object.fromEntries(
        described.map(([name, value]) => [name, typeof value === 'string' ? rename(value) : value]),
      ),
      ...(own !== undefined &&
        inlineValue(own) !== '{}' &&
        !described.some(([name]) => name === 'own') && { own: inlineValue(own) }),
    };
    return Object.fromEntries(
      Object.entries(fields).filter((field): field is [string, DiagramValue] => field[1] !== undefined),
    );
  } catch {
    // The submission may have left the state malformed.
    return { state: inlineValue(state) };
  }
}

/** Returns the node's current era and its role in it, such as leader; undefined if the state is malformed. */
export function eraRoleOf(state: StateCopy, eraOf: EraOf, node: string): EraRole | undefined {
  try {
    return presentationOf(state).adapter.standing(state, eraOf, node);
  } catch {
    return undefined;
  }
}

/** Returns the node's row in the grid; undefined if the state is empty or malformed. */
export function summaryOf(state: StateCopy, eraOf: EraOf, node: string): NodeSummary | undefined {
  try {
    return Object.keys(state).length === 0 ? undefined : presentationOf(state).adapter.summary?.(state, eraOf, node);
  } catch {
    return undefined;
  }
}

/** Returns what a step did, as phrases that follow the node's name; none if a state is malformed. */
export function outcomesOf(step: StepEvent): readonly string[] {
  try {
    return step.changed.length === 0 ? [] : (presentationOf(step.after).adapter.outcomes?.(step) ?? []);
  } catch {
    return [];
  }
}
