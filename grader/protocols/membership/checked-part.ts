import { inlineValue } from '../../harness/protocol/value-text.ts';
import type { MembershipPart } from './parts.ts';
import type { Configuration, MembershipEntry } from './state.ts';
import type { LogAccess } from '../raft/log.ts';

/** Validates the results that the node relies on, so that an error names the function responsible. */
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
        throw new TypeError(`replicationTargets must return an array, but returned ${inlineValue(targets)}`);
      return ctx.peers.filter((peer) => targets.includes(peer));
    },
  };
}

function copyConfiguration(result: Configuration | undefined, name: string): Configuration {
  if (typeof result?.index !== 'number' || !Array.isArray(result.servers))
    throw new TypeError(`${name} must return { index, servers }, but returned ${inlineValue(result)}`);
  return { index: result.index, servers: result.servers.toSorted() };
}

/** Rejects a malformed configuration where it is appended, instead of where it is first read. */
export function withCheckedAppend(log: LogAccess): LogAccess {
  return {
    ...log,
    append(state, ...entries) {
      for (const { command } of entries as readonly Partial<MembershipEntry>[])
        if (command?.op === 'configure' && !Array.isArray(command.servers))
          throw new TypeError(
            `A configure command needs an array in \`servers\`, but the command is ${inlineValue(command)}`,
          );
      log.append(state, ...entries);
    },
  };
}
