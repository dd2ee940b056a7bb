// Deprecated import path, kept for third-party protocols.
import type { Run } from '../cluster/simulation.ts';
import { storyOfAttack } from '../localize/events/key-events.ts';
import type { CondensedEvent } from '../transcript/condense-trace.ts';

export function selectEventfulSteps(run: Run): readonly CondensedEvent[] {
  return storyOfAttack(run).keyEvents ?? [];
}
