import { short } from '../../harness/kernel/short.ts';
import type { MembershipPart } from './parts.ts';
import type { Configuration } from './state.ts';

/** Validates the results that the node stores or iterates over, so that an error names the function responsible. */
export function withCheckedResults(part: MembershipPart): MembershipPart {
  return {
    ...part,
    currentConfiguration: (state, ctx) =>
      copyConfiguration(part.currentConfiguration(state, ctx), 'currentConfiguration'),
    snapshotConfiguration: (state, ctx) =>
      copyConfiguration(part.snapshotConfiguration(state, ctx), 'snapshotConfiguration'),
    replicationTargets: (state, ctx) => {
      const targets = part.replicationTargets(state, ctx);
      if (!Array.isArray(targets))
        throw new TypeError(`replicationTargets must return an array, but returned ${short(targets)}`);
      return ctx.peers.filter((peer) => targets.includes(peer));
    },
  };
}

function copyConfiguration(result: Configuration | undefined, name: string): Configuration {
  if (typeof result?.index !== 'number' || !Array.isArray(result.servers))
    throw new TypeError(`${name} must return { index, servers }, but returned ${short(result)}`);
  return { index: result.index, servers: result.servers.toSorted() };
}
