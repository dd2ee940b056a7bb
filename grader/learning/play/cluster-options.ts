import type { NodeFactory } from '../../harness/protocol/node-factory.ts';
import { nodeFactoryOf } from '../../harness/protocol/registry.ts';
import type { RunSetup } from '../../harness/protocol/run-setup.ts';

export function serversMinOf(part: string): number {
  return nodeFactoryOf(part).byHand?.(part)?.serversMin ?? 1;
}

/** `shell` configures the wrapper that makes a node Byzantine. Only protocols with signed messages qualify. */
export function supportsByzantine({ shell }: NodeFactory): boolean {
  return shell?.isSigned === true;
}

export function withByzantineServer(server: string): RunSetup {
  return { adversaries: { [server]: { do: 'equivocate', to: [] } } };
}
