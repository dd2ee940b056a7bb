import { short } from '../../harness/kernel/short.ts';
import { tellingOf } from '../../harness/protocol/known.ts';
import type { EraOf, Standing, Value } from '../../harness/protocol/look.ts';
import type { StateCopy } from '../../harness/trace/events.ts';

/** What is to be seen of a state; nothing of one without fields, such as the disk of a node that writes nothing. */
export function fieldsOf(state: StateCopy, eraOf: EraOf): Readonly<Record<string, Value>> {
  if (Object.keys(state).length === 0) return {};
  try {
    const { own } = state;
    const fields: Readonly<Record<string, Value | undefined>> = {
      ...tellingOf(state).look.fields(state, eraOf),
      own: own === undefined || short(own) === '{}' ? undefined : short(own),
    };
    return Object.fromEntries(
      Object.entries(fields).filter((field): field is [string, Value] => field[1] !== undefined),
    );
  } catch {
    // Node code need not have kept the contract's shape.
    return { state: short(state) };
  }
}

export function standingOf(state: StateCopy, eraOf: EraOf, node: string): Standing | undefined {
  try {
    return tellingOf(state).look.standing(state, eraOf, node);
  } catch {
    return undefined;
  }
}
