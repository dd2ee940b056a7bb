// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { drawCluster, drawCounter, drawEntryCount, drawIndex, drawLaterTerm, drawList } from '#harness/suite';
import { lookup, property, raftCoreSpace, raftRules, shuffled, swarm } from '#harness/suite';
import type { ConfigurationSpace, FuzzTarget, Random, Row } from '#harness/suite';
import type { CommitView, Index, QuorumView, Term } from '#tasks/task-03-commitment';
import { sizes } from './sizes.ts';

/** A correct solution may visit every index once per server, so this index stays far below 2^31. */
const LARGE_INDEX = 70_000;
const SERVERS_MAX = 35;

function drawView(random: Random, lastIndex: Index, durableMin: Index = 0): QuorumView {
  const { servers, self, peers } = drawCluster(random, 1, random.pick([12, 12, SERVERS_MAX]));
  const minIndex = random.pick([0, 0, Math.max(0, lastIndex - 4)]);
  return {
    self,
    voters: random.chance(0.3) ? shuffled(servers, random) : random.pick([servers, [self, ...peers]]),
    matchIndex: Object.fromEntries(peers.map((peer) => [peer, drawIndex(random, minIndex, lastIndex)])),
    lastDurableSelf: drawIndex(random, Math.max(minIndex, durableMin), lastIndex),
  };
}

/** Returns the highest index that is stored on a majority, and an explanation. */
function majorityOf({ matchIndex, lastDurableSelf }: QuorumView): { readonly index: Index; readonly because: string } {
  const lastIndices = [lastDurableSelf, ...Object.values(matchIndex)];
  const copies = (index: Index): number => lastIndices.filter((last) => last >= index).length;
  const needed = Math.floor(lastIndices.length / 2) + 1;
  const index = Math.max(...lastIndices.filter((last) => copies(last) >= needed));
  const majorityNote = index === 0 ? '' : ` Entry ${index} is on ${copies(index)} of the disks.`;
  return {
    index,
    because: `A majority of ${lastIndices.length} is ${needed}.${majorityNote} Entry ${index + 1} is on ${copies(index + 1)} of the disks.`,
  };
}

/** Returns the tag `leader-disk-lags` if the majority index would be higher with the leader's whole log on disk. */
function tagsOf(view: QuorumView, lastIndex: number): readonly string[] {
  return majorityOf({ ...view, lastDurableSelf: lastIndex }).index > majorityOf(view).index ? ['leader-disk-lags'] : [];
}

function drawQuorumRow(random: Random): Row {
  const lastIndex = random.chance(0.003) ? LARGE_INDEX : random.pick([3, 0, 1, 6, 11, 30, 101, 257, 1001]);
  const view = drawView(random, lastIndex);
  const { index, because } = majorityOf(view);
  return {
    name: `${view.self} leads a cluster of ${view.voters.length}`,
    tags: tagsOf(view, lastIndex),
    calls: [{ call: 'quorumMatch', with: view, ...(lastIndex > 300 && { hasLargeInput: true }) }],
    returns: index,
    because,
  };
}

function drawCommitRow(random: Random): Row {
  let currentTerm = drawCounter(random);
  const drawEntryTerms = (): Term[] => {
    currentTerm = drawLaterTerm(random, currentTerm);
    return Array<Term>(drawEntryCount(random, 1500)).fill(currentTerm);
  };
  const inherited = drawList(random, 3, drawEntryTerms).flat();
  const terms = [0, ...inherited, ...drawEntryTerms()];
  // The entries from earlier terms are on the leader's disk: it persisted them with its vote, or before.
  const quorumView = drawView(random, terms.length - 1, inherited.length);
  const { index, because } = majorityOf(quorumView);
  const commitIndex = drawIndex(random, 0, Math.max(inherited.length, random.pick([0, index])));
  const view: CommitView = { ...quorumView, commitIndex, currentTerm, termAt: lookup(terms) };
  const isCurrent = terms[index] === currentTerm;
  const termRule = `Entry ${index} is from ${isCurrent ? 'the current term, so it is committed' : "an earlier term, so it can't be committed by counting replicas"}.`;
  return {
    name: `${view.self} leads a cluster of ${view.voters.length} in term ${currentTerm}`,
    tags: tagsOf(view, terms.length - 1),
    calls: [{ call: 'nextCommitIndex', with: view, ...(terms.length > 100 && { hasLargeInput: true }) }],
    returns: isCurrent ? index : commitIndex,
    because: `${because} ${index > commitIndex ? termRule : `So commitIndex stays ${commitIndex}.`}`,
  };
}

export const quorums: FuzzTarget = property({ rule: raftRules.commitment, row: drawQuorumRow, weight: 100 });
export const commits: FuzzTarget = property({ rule: raftRules.commitmentInOwnTerm, row: drawCommitRow, weight: 200 });

export const space: ConfigurationSpace = raftCoreSpace([]);

export const targets: readonly FuzzTarget[] = [
  quorums,
  commits,
  swarm(space, { converges: true, outlasts: true, sizes: [sizes] }),
];
