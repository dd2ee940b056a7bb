import { say, startWith, stepsWithin, type Scenario, type ScriptStep } from '#harness/suite';
import type { NodeId, Signed, TendermintMessage } from '#tasks/task-20-tendermint';

/** Waits for a timeout to fire. The limit is generous, because the solution chooses the timeout's duration. */
export const { until: untilTimeout } = stepsWithin(600_000);

/** Builds a scenario in which the script controls every validator except `node`. */
export const amongPuppets = (
  node: NodeId,
  {
    powers,
    lastHeight = 1,
    ...overrides
  }: Pick<Scenario, 'name' | 'script' | 'manualTimers' | 'situations'> & {
    readonly powers?: readonly number[];
    readonly lastHeight?: number;
  },
): Scenario => ({
  servers: 4,
  f: 3,
  start: startWith(4, { lastHeight, ...(powers && { powers }) }),
  adversaries: Object.fromEntries(
    ['S1', 'S2', 'S3', 'S4'].flatMap((id) => (id === node ? [] : [[id, { do: 'puppet' } as const]])),
  ),
  ...overrides,
});

export const deliver = (node: NodeId, ...messages: readonly Signed<TendermintMessage>[]): readonly ScriptStep[] =>
  messages.flatMap((message) => say(message.signer, [node], message));
