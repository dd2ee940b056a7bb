import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover } from '../../../grading/workbook/discover.ts';
import { bestAnswers } from './search-results.ts';
import { readSearch } from './read-search.ts';

const root = join(import.meta.dirname, '../../../..');
const search = await readSearch(root, (await discover(root)).tasks);
const firstAnswerTo = (query: string) => bestAnswers(search(query)).answers[0]?.entry;

// The acceptable titles are model-labelled.
test.each([
  [
    'does raft rely on synchronized clocks',
    /What consensus can promise|Choosing timeouts|partial synchrony|synchronous system/,
  ],
  ["what if the leader's disk gets slow but it still sends heartbeats", /^Slow disks/],
  ['how many replicas does pbft need', /3f ?\+ ?1|^PBFT$/],
  ['how does a node that was down for a week catch up', /million entries|InstallSnapshot/],
  [
    'can a server with an old log win an election',
    /new leader has all committed|election restriction|compare the last term/,
  ],
  [
    'when is it safe to tell the client that the write succeeded',
    /acknowledge a write|When exactly is a Raft log entry committed/,
  ],
  ['what has to be written to disk before voting', /persist before it replies to a RequestVote|Raft server persist/],
  ['is it ok to run a cluster in just two data centers', /two zones|Placement across/],
  ['we lost the majority of our etcd nodes what now', /Two of three servers are down|Lost quorum|disaster recovery/],
  [
    'why does paxos need two phases',
    /Before task 11|^Paxos$|Which value must|acceptor promise|promises from a majority/,
  ],
  ['can a proposer use its own value', /Which value must|value selection/],
  ['what do you do with gaps in the multi-paxos log', /fill holes|^hole|Which slots must/],
  ['how many matching answers does a client need in pbft', /How many replies/],
  ['what happens if the pbft primary lies', /primary is Byzantine|^view change$|primary proposed two/],
  ['can raft survive a malicious node', /breaks Raft|Crash faults and Byz|CFT vs BFT/],
  ['does adding more nodes improve write throughput', /more servers help|How many servers/],
  ['how do I upgrade the cluster without an outage', /almost no downtime|Restarting and replacing/],
  ['what stops a retried request from being applied twice', /exactly-once|^session|duplicates before/],
  ['why does the new leader write an empty entry', /append a no-op|no-op entry/],
  ['what goes into a snapshot', /snapshot contain/],
  ['how can reads avoid going through the log', /log reads, ReadIndex|read index|Reads in Raft/],
  ['is a redis lock safe', /Redlock/],
  ['design a lock service like Chubby', /Design a distributed lock/],
  ['how do I swap a dead machine without taking everything down', /How do you replace it|add its replacement/],
  ['what state does a node lose when it reboots', /recover after a crash|in-memory state machine|Raft server persist/],
  ['do paxos ballot numbers have to be unique', /ballots unique/],
  ['can I read from a follower without getting old data', /follower serve reads/],
  ['should I use a crdt or raft', /CRDT/],
  ['how many failures can a five node cluster survive', /How many servers|odd size|Majorities/],
  ['how often should I snapshot', /When should a server take/],
  ['what if the election timeout is too short', /Choosing timeouts|heartbeat interval and/],
  ['does batching help raft', /batching gain|pipelining/],
  ['what happens when two candidates tie', /split vote/],
  ['should the leader fsync before it sends entries', /leader persist an entry|leader have to write an entry/],
  ['why is my etcd leader flapping', /leader keeps changing|Slow disks/],
  ['when can multi-paxos skip the prepare phase', /skip phase 1|Phase 1 skip|Multi-Paxos save/],
  ['why do timeouts increase in tendermint', /timeouts grow/],
  ['is a 6 node cluster better than a 5 node one', /odd size|How many servers/],
  ['should i run 3 or 5 consul servers', /odd size|How many servers/],
  ['2 of my 3 etcd members died what do i do', /Two of three servers are down|Lost quorum/],
  ['what does figure 8 show', /Figure 8|earlier term/],
  ['should i pick etcd or zookeeper for my project', /etcd differ/],
  ['how do i do leader election with zookeeper', /with ZooKeeper/],
  ['what must a raft node write to disk before it answers an rpc', /must a (Raft )?(server|follower) persist/],
  ['how does the leader repair an inconsistent follower log', /million entries|^nextIndex/],
])('“%s” gets an answer first', (query, titles) => {
  expect(firstAnswerTo(query)?.title).toMatch(titles);
});

test.each([
  ['lease', 'lease'],
  ['convergence', 'convergence'],
  ['what is a snapshot', 'snapshot'],
  ['what is split brain', 'split brain'],
  ['what does linearizability mean', 'linearizability'],
  ['can you explain the read index', 'read index'],
  ['what are fencing tokens?', 'fencing token'],
  ['define quorum', 'quorum'],
])('“%s” gets the definition first', (query, title) => {
  expect(firstAnswerTo(query)).toMatchObject({ kind: 'term', title });
});

test.each([
  ["why isn't a majority enough", 'why isnt a majority enough'],
  ['the leader can’t reach its followers', 'the leader cannot reach its followers'],
  ['why five servers and not four', 'why 5 servers and not 4'],
])('“%s” and “%s” get the same answers', (query, variant) => {
  const scoresOf = (text: string) => search(text).hits.map(({ entry, score }) => [entry.title, score]);
  expect(scoresOf(variant)).toEqual(scoresOf(query));
});

test.each([
  ['is byzantine fault tolerance used by real companies', /in production/],
  ['does anyone actually use BFT in production', /in production/],
  ['what is a stable checkpoint in pbft', /^stable checkpoint$/],
  ['when does a checkpoint become stable', /^stable checkpoint$/],
  ["you need a leader for consensus and consensus for a leader, isn't that circular", /circular/],
  ['should I write my own raft or take etcd', /your own Raft/],
  ['may an acceptor that has accepted one value accept a different one', /second, different value/],
  ['two candidates ask for votes at the same time, who wins', /^What is a split vote/],
  ['who wins if two candidates ask for votes simultaneously', /^What is a split vote/],
  ['my colleague reckons kafka uses raft nowadays', /Kafka/],
  ["what's the trick behind joint consensus", /joint consensus/],
  ["explain flp like I'm five", /FLP/],
  ['why would two paxos proposers starve each other', /preempting/],
  ['what must an aceptor persist', /acceptor persist/],
  ['what is a raft snapshot', /snapshot/],
])('“%s” gets an answer that counts as one', (query, titles) => {
  expect(bestAnswers(search(query)).close[0]?.entry.title).toMatch(titles);
});

test.each([
  ['does pbft protect against sybil attacks', ['sybil']],
  ['how does the leader do mvcc garbage collection', ['mvcc']],
  ['does the raft leader use a bloom filter', ['bloom', 'filter']],
  ['how do I compress log entries', ['compress']],
  ['what is a sloppy quorum', ['sloppy']],
  ['what is snapshot isolation', []],
  ['what is two phase locking', []],
  ['what is write skew', []],
  ['does raft support secondary indexes', []],
  ['how do I invalidate a cache when the leader changes', []],
  ['how do I rate limit clients at the leader', []],
])('“%s” has no answer, and the unknown words %j', (query, unknownWords) => {
  expect(bestAnswers(search(query))).toMatchObject({ close: [], unknownWords });
});

const answerTo = (query: string) => bestAnswers(search(query)).close[0]?.entry.title;

test.each([
  ['What is a view change protocol?', 'view change'],
  ['What is a gossip protocol?', 'gossip'],
  ["What's a heartbeat message?", 'heartbeat'],
  ['What is a partially synchronous network?', 'partial synchrony'],
  ['What is a term in Raft?', 'term'],
  ['What is a learner node in etcd?', 'learner'],
  ['What is the CheckQuorum extension?', 'CheckQuorum'],
  ['Why does Raft need a leader?', 'leader'],
])('“%s” is answered by the definition of the name inside it', (query, title) => {
  expect(answerTo(query)).toBe(title);
});

test.each([
  ['Why does Tendermint vote twice?', /need two votes/],
  ['Why does PBFT vote twice?', /drop the commit phase|three phases/],
  ['What if a validator votes twice?', /votes twice in one round/],
])('“%s” is answered by the card with that kind of question, on that protocol', (query, titles) => {
  expect(answerTo(query)).toMatch(titles);
});

test.each([
  ['design a distributed key-value store', /^Design a replicated key-value store/],
  ['How would you build a highly available KV store?', /^Design a replicated key-value store/],
  ['Design a distributed lock', /^Design a distributed lock/],
  ['How do I rebalance shards?', /^Design a sharded store/],
  ['design a distributed cron', /^Design a job scheduler/],
  ['Design a ledger for rival insurers', /^Design a ledger/],
])('“%s” is answered by its design', (query, titles) => {
  expect(answerTo(query)).toMatch(titles);
});

test.each([
  ['what is a quorom', 'what is a quorum'],
  ['waht is a lease', 'what is a lease'],
  ['hwo does raft elect a leader', 'how does raft elect a leader'],
  ['desing a key value store', 'design a key value store'],
])('“%s” has the answer of “%s”', (query, meant) => {
  expect(answerTo(query)).toBeDefined();
  expect(answerTo(query)).toBe(answerTo(meant));
});

test.each([
  'How does Bitcoin mining work?',
  'bitcoin mining',
  'How does Ethereum staking work?',
  'How does Cassandra compaction work?',
  'How do I back up a Postgres database?',
  'How do database indexes work?',
  'What is a UUID?',
  'Design a distributed cache',
  'Design a payment system',
])('“%s” has no answer, although entries have some of its words', (query) => {
  expect(search(query).hits).not.toEqual([]);
  expect(answerTo(query)).toBeUndefined();
});
