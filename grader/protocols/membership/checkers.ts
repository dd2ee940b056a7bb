import type { NodeId } from '../../harness/node/node.ts';
import { Broken, type Checker, type Rule, type Violation } from '../../harness/trace/checker.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { wrongEntry } from '../raft/checkers/subjects.ts';
import { lastIndexOf, termOf } from '../raft/trace-types.ts';
import { configurationAt, formatConfiguration, formatMembers, isSameMembership } from './configuration.ts';
import { membershipRules } from './rules.ts';
import type { Configuration, ServerState, MembershipTypes } from './state.ts';

type Step = StepEvent<MembershipTypes>;

type Problem = Omit<Violation, 'nodes'>;

/** Builds a checker that judges each step on its own. */
function stepChecker(rule: Rule, check: (step: Step) => Problem | undefined): Checker {
  return defineChecker<MembershipTypes, null>({
    ...rule,
    initial: null,
    onStep(noState, step) {
      const problem = check(step);
      return problem ? new Broken({ ...problem, nodes: [step.node] }) : noState;
    },
  });
}

function compareConfigurations(
  field: keyof ServerState,
  actual: Configuration,
  expected: Configuration,
  summary: string,
): Problem | undefined {
  if (actual.index === expected.index && isSameMembership(actual.servers, expected.servers)) return undefined;
  return {
    summary,
    got: formatConfiguration(actual),
    expected: formatConfiguration(expected),
    wrong: wrong.state(field),
  };
}

function checkLatest({ node, after }: Step): Problem | undefined {
  return compareConfigurations(
    'configuration',
    after.configuration,
    configurationAt(after),
    `${node} does not use the latest configuration in its log or snapshot`,
  );
}

function checkSnapshot({ node, event, before, after }: Step): Problem | undefined {
  const index = after.lastDiscardedIndex;
  const message = event.kind === 'message' ? event.message : undefined;
  if (index === before.lastDiscardedIndex || message?.type === 'InstallSnapshot') return undefined;
  // A follower can receive, apply and discard an entry in one step.
  const expected =
    message?.type === 'AppendEntries' && message.prevLogIndex < index
      ? configurationAt(
          {
            baseConfiguration: configurationAt(before, message.prevLogIndex),
            lastDiscardedIndex: message.prevLogIndex,
            log: [...message.entries],
          },
          index,
        )
      : configurationAt(before, index);
  return compareConfigurations(
    'baseConfiguration',
    after.baseConfiguration,
    expected,
    `${node} stored the wrong configuration with its snapshot of entries 1 to ${index}`,
  );
}

/** Returns the configuration that a leader appended in this step, if any. */
function appendedConfiguration({ before, after }: Step): Configuration | undefined {
  if (before.role !== 'leader' || before.currentTerm !== after.currentTerm) return undefined;
  const latest = configurationAt(after);
  return latest.index > Math.max(lastIndexOf(before), after.lastDiscardedIndex) ? latest : undefined;
}

function checkOwnTerm(step: Step): Problem | undefined {
  const { node, after } = step;
  const added = appendedConfiguration(step);
  if (!added || termOf(after, after.commitIndex) === after.currentTerm) return undefined;
  return {
    summary: `${node} appended ${formatConfiguration(added)} before it had committed an entry of term ${after.currentTerm}`,
    got: `commitIndex ${after.commitIndex}`,
    expected: "no membership change until the leader's no-op is committed",
    wrong: wrongEntry(after, added.index),
  };
}

function checkOneChange(step: Step): Problem | undefined {
  const { node, after } = step;
  const added = appendedConfiguration(step);
  if (!added) return undefined;
  const previous = configurationAt(after, added.index - 1);
  const change = `${node} appended ${formatConfiguration(added)} after ${formatConfiguration(previous)}`;
  if (previous.index > after.commitIndex)
    return {
      summary: `${change}, but that earlier configuration is not committed yet`,
      got: `commitIndex ${after.commitIndex}`,
      expected: `${previous.index} or more`,
      wrong: wrongEntry(after, added.index),
    };
  const [old, now] = [new Set(previous.servers), new Set(added.servers)];
  const differences = [...old, ...now].filter((id) => old.has(id) !== now.has(id));
  if (differences.length === 1 && now.size > 0 && now.size === added.servers.length) return undefined;
  return {
    summary: change,
    got: formatMembers(added.servers),
    expected: 'exactly one server added or removed, and at least one member left',
    wrong: wrongEntry(after, added.index, 'command', 'servers'),
  };
}

function checkQuorum({ node, event, before, after }: Step): Problem | undefined {
  if (before.role !== 'leader')
    return after.role === 'leader'
      ? checkMajority('role', after.votesGranted, after, `${node} became leader of term ${after.currentTerm}`)
      : undefined;
  if (before.currentTerm !== after.currentTerm || after.commitIndex <= before.commitIndex) return undefined;
  const storedOn = [
    node,
    ...Object.keys(after.matchIndex).filter((peer) => (after.matchIndex[peer] ?? 0) >= after.commitIndex),
  ];
  const action = `${node} committed entry ${after.commitIndex}`;
  const problem = checkMajority('commitIndex', storedOn, before, action);
  // A request may have changed the configuration earlier in this step.
  return problem && event.kind === 'client' ? checkMajority('commitIndex', storedOn, after, action) : problem;
}

function checkMajority(
  field: keyof ServerState,
  supporters: readonly NodeId[],
  state: ServerState,
  action: string,
): Problem | undefined {
  const { servers } = configurationAt(state);
  const count = servers.filter((id) => supporters.includes(id)).length;
  if (2 * count > servers.length) return undefined;
  return {
    summary: `${action} with the support of only ${formatMembers(supporters)}, which is not a majority of ${formatMembers(servers)}`,
    got: `${count} of ${servers.length} members`,
    expected: `${Math.floor(servers.length / 2) + 1} or more`,
    wrong: wrong.state(field),
  };
}

export const membershipCheckers = {
  'OWN-TERM-FIRST': stepChecker(membershipRules.ownTerm, checkOwnTerm),
  'ONE-CHANGE': stepChecker(membershipRules.oneChange, checkOneChange),
  'SNAPSHOT-CONFIG': stepChecker(membershipRules.snapshot, checkSnapshot),
  'LATEST-CONFIG': stepChecker(membershipRules.latest, checkLatest),
  'MEMBER-QUORUM': stepChecker(membershipRules.quorum, checkQuorum),
} as const;
