import { getOwn } from '../../progress/task-records.ts';

/**
 * How people ask before they know the book's words, by the id of the card or heading that answers them. The words are
 * searched like the entry's own, so a question need not match as a whole.
 */
export const EVERYDAY_QUESTIONS: Readonly<Record<string, readonly string[]>> = {
  '3f1': ['How many faulty or Byzantine nodes can PBFT tolerate?'],
  'a-client-gets-no-answer-and-asks-again-how-do-you-keep-its-request-from-being-executed-twice': [
    'How do I keep a request that is sent again from running twice, such as a payment that charges double?',
  ],
  'a-client-s-write-timed-out-what-may-the-client-library-tell-the-application': [
    'My request got no answer. Did it go through or not?',
    'What if a client never gets a response?',
  ],
  'a-command-can-t-be-carried-out-what-does-the-server-do-with-its-entry': [
    'What if a command is invalid, or throws an error when it runs?',
  ],
  'a-follower-is-a-million-entries-behind-what-happens-and-how-do-you-speed-it-up': [
    "How does the leader find where a follower's log stops matching?",
    'How is a lagging node brought up to date after being offline?',
  ],
  'a-leader-is-cut-off-with-one-follower-of-four-and-clients-still-reach-it-what-do-they-see-and-what-afterwards': [
    'What happens when the network splits in two?',
    'Can an isolated leader on the smaller, minority side accept writes?',
  ],
  'a-leader-is-deposed-with-requests-in-hand-what-does-it-tell-the-clients': [
    'What happens to pending requests if the leader is replaced?',
  ],
  'a-new-leader-takes-over-which-slots-does-it-have-to-look-after-and-what-does-it-propose-there': [
    'How does a new Multi-Paxos leader take over unfinished work?',
  ],
  'a-node-hasn-t-answered-for-a-minute-is-it-faulty-and-how': ['Can you tell a slow node from a dead one?'],
  'a-partition': ['What happens when a partition heals, and the two sides reconnect?'],
  'adversary': ['Can faulty nodes collude, or forge messages?'],
  'after-a-crash-the-machine-is-empty-why-is-that-safe-and-what-does-it-cost': [
    'How does a rebooted server rebuild its data, and get its state back?',
  ],
  'appendentries': ['Why does a follower reject entries?'],
  'asynchronous-synchronous-or-consensus': [
    'Why not use a primary database with a standby and failover, as in Postgres or MySQL?',
  ],
  'at-least-once': ['What if the leader crashes after committing but before replying, or the reply is lost?'],
  'backup-and-restore': ['Does replication protect against deleting data by accident?'],
  'ballot': ["What corresponds to Raft's term in Paxos?"],
  'bft-in-production': ['Which real systems use BFT?'],
  'build-your-own-raft': ['Is it worth writing consensus from scratch, or should I take a library off the shelf?'],
  'can-a-follower-serve-reads': ['Is it safe to read from a replica, or from any node?'],
  'can-an-acceptor-accept-a-second-value': ['Can an acceptor change its mind?'],
  'can-two-servers-lead-at-the-same-time-in-raft': [
    'Can two nodes both think that they are in charge?',
    'What does the old leader do when it comes back?',
    'How does it learn that it was replaced?',
  ],
  'checkquorum': ['How does a leader notice that it is cut off?', 'What if a link works in only one direction?'],
  'choosing-timeouts': ['How long should timeouts be?', 'What if I set or tune them too short or too long?'],
  'client': ['How does a client find the leader?', 'What if it contacts a follower, the wrong server?'],
  'commit-latency-across-regions': ['How slow are writes when the servers are far apart, in several regions?'],
  'consensus': ['What problem does consensus solve?', 'Why is it hard for computers to agree?'],
  'consistency-check': ['Why does AppendEntries carry the previous index and term?'],
  'cosmos': ['How is a validator punished for signing two blocks?'],
  'couldn-t-one-drop-the-commit-phase': [
    "Why aren't two phases enough in PBFT?",
    'Why do replicas vote a second time?',
  ],
  'derive-n-3f-1-in-two-inequalities': [
    'Why does one liar take four nodes?',
    'Why must more than two thirds be honest, and not a simple majority?',
    'How many traitors can be tolerated?',
  ],
  'design-a-configuration-service': [
    'Design a coordination service like ZooKeeper, etcd or Chubby.',
    'Design a metadata store or a configuration store.',
    'Design a service discovery system, or a service registry.',
  ],
  'design-a-distributed-lock-what-happens-when-its-holder-is-paused-for-a-minute': [
    'What if the owner of a lock freezes in garbage collection, and wakes up after it has expired?',
  ],
  'design-a-job-scheduler': [
    'Design a cron service or a task scheduler.',
    'Design a leader election service.',
    'How do I make sure that only one instance or worker runs a job?',
  ],
  'design-a-key-value-store': ['Design a distributed key-value store or database.', 'Design a KV store on Raft.'],
  'design-a-message-queue': ['Design a replicated log or commit log.', 'Design a message broker like Kafka.'],
  'design-a-multi-region-database': [
    'Design a multi-region database like Spanner.',
    'Design a global, globally distributed or geo-replicated database or store.',
  ],
  'design-a-sharded-store': [
    'Design a sharded or partitioned key-value store or database.',
    'How do I rebalance, migrate or reshard data between shards?',
  ],
  'design-a-shared-ledger': [
    'Design a permissioned blockchain.',
    'Design a shared Byzantine fault tolerant ledger for banks or companies.',
  ],
  'design-an-id-generator': [
    'Design a sequence number or timestamp generator.',
    'How do I generate unique, increasing ids on many servers?',
  ],
  'design-transactions-across-shards': [
    'Design a distributed, cross-shard transaction.',
    'How do I update two shards atomically, as in a transfer of money between accounts?',
  ],
  'do-signatures-lower-the-bound': ['Can signing messages reduce the number of replicas, so that fewer suffice?'],
  'does-kafka-use-raft': ['How does Kafka replicate data, and choose a leader?'],
  'during-a-partition-which-side-of-the-cluster-is-available-and-to-whom': [
    'Is Raft CP or AP?',
    'Does it give up consistency or availability?',
  ],
  'election-restriction': ['Why may only a candidate with an up-to-date log win?'],
  'election-safety': ['Why is there at most one leader per term?'],
  'election-timeout': ['How does a follower know or notice that the leader is dead?'],
  'epaxos': ['Is there a consensus protocol without a leader?'],
  'etcd': ['How does Kubernetes use Raft?'],
  'etcd-and-zookeeper': ['Should I use ZooKeeper or etcd?'],
  'fencing-token': ['How does storage refuse a zombie, a former lock holder that still writes?'],
  'finality': ["How does Bitcoin's mining differ from voting?", 'Can a block be reverted?'],
  'follower': ['Can a follower accept writes?'],
  'heartbeat': ['Why does an idle leader keep sending empty messages?', 'How does it show that it is alive?'],
  'hotstuff': ['How does HotStuff differ from PBFT?'],
  'how-are-ballots-made-unique-and-what-does-that-need-the-disk-for': [
    'How are proposal numbers generated?',
    'Can two proposers use the same number?',
  ],
  'how-can-viewstamped-replication-be-safe-without-a-disk-and-what-does-it-give-up': [
    'Can consensus run in memory only, without writing to disk?',
  ],
  'how-do-you-test-a-claim-of-linearizability': [
    'How does Jepsen find bugs?',
    'How do I check a history of operations for consistency?',
  ],
  'how-does-a-raft-server-recover-after-a-crash': ['What happens when a server or follower restarts, and comes back?'],
  'how-does-appendentries-guarantee-that-two-logs-agree-although-it-compares-only-one-entry': [
    'How do logs stay identical, or in sync?',
    'How does a follower notice that it missed an entry?',
  ],
  'how-does-consensus-as-in-raft-or-paxos-differ-from-two-phase-commit-2pc': [
    'Why does 2PC block when its coordinator crashes?',
  ],
  'how-does-leader-election-work-in-raft': [
    'What happens when the leader dies or crashes?',
    'How does the cluster pick a new leader?',
    'Who takes over?',
  ],
  'how-does-paxos-compare-with-raft-here': [
    'What if a proposer dies halfway, after only some acceptors have its value?',
  ],
  'how-does-raft-make-sure-that-a-new-leader-has-all-committed-entries': [
    'What stops a server that is behind, or is missing data, from winning an election and becoming leader?',
    'Can a failover lose committed writes?',
  ],
  'how-does-spanner-use-truetime': ['What is commit wait, or external consistency?'],
  'how-many-replies-does-a-client-wait-for-and-why-not-2f-1': [
    'How can a client trust a result, if some answers are lies?',
  ],
  'how-many-servers': [
    'Should I deploy three, five or seven nodes?',
    'How big should a cluster be?',
    'Why not a hundred?',
  ],
  'how-would-you-find-out-that-two-replicas-have-drifted-apart': [
    'How would I notice that one replica has different data from the others?',
  ],
  'how-would-you-test-a-raft-implementation-without-reading-its-state': [
    'How do I know that my implementation of consensus is correct?',
  ],
  'in-which-order-do-snapshot-and-shortened-log-reach-the-disk-and-why': [
    'What if a server crashes halfway through a snapshot?',
  ],
  'installsnapshot-rpc': [
    'What if a follower is so far behind that the leader has already deleted the entries that it needs?',
  ],
  'is-leader-election-circular': ['Is electing a leader a chicken-and-egg problem?'],
  'leader': ['Why have a leader at all?', 'Is it a single point of failure?', 'Why does a leader step down?'],
  'leader-append-only': ['Does a leader ever delete or overwrite entries in its own log?'],
  'leader-change': ['How long is the cluster unavailable after it loses its leader?'],
  'leader-changes-and-slow-disks': ['Why does my cluster keep electing new leaders, again and again, under load?'],
  'leader-completeness': ['Can a committed entry be lost or overwritten?'],
  'leader-crashes-in-the-middle-of-a-write': [
    'Is an entry lost if the leader dies before it is replicated or committed, halfway through?',
    'Can I lose data when the leader crashes?',
  ],
  'leadercommit': ['How do followers find out, or learn, that an entry is committed?'],
  'lease': ['What if a clock is wrong, out of sync or jumps?'],
  'linearizability': ['What does it mean to behave like a single copy, where every read sees the latest write?'],
  'linearizable-or-eventually-consistent-what-does-each-promise-and-what-does-it-cost': [
    'What is the difference between strong and eventual consistency?',
  ],
  'log-compaction': ['When can old log entries be deleted?'],
  'log-reads-readindex-leases-how-do-you-choose': [
    'How can I make reads fast or cheap, and still fresh?',
    'Must every read go through the log?',
  ],
  'majority': ['Can a cluster have only two servers?'],
  'memory-and-cables-flip-bits-do-we-need-byzantine-fault-tolerance': [
    'When is BFT worth it?',
    'Do I need it inside my own company or data center, or for corrupted data?',
  ],
  'message-complexity': ['How many messages does a decision take?', 'Why does PBFT scale badly to many nodes?'],
  'model-checking': ['How can I be sure that a protocol has no bugs in any ordering?', 'How is it verified formally?'],
  'more-servers-and-throughput': [
    'Does adding nodes make the cluster faster or slower?',
    'How do I get more throughput?',
    'Is the leader a bottleneck?',
  ],
  'must-the-leader-write-an-entry-to-disk-before-it-sends-it-must-it-wait-for-one-answer-before-it-sends-the-next-message':
    ['Can the leader send several entries without waiting for each acknowledgement?'],
  'network-partition': ['How does Raft handle a partition?'],
  'nil': ['Why would a validator vote for nothing, or for no block?'],
  'non-voting-member': [
    'How can a new server catch up before it counts?',
    'Can I add read-only replicas?',
    'How does a new server get the data?',
  ],
  'one-of-five-servers-is-partitioned-how-long-does-a-write-take-and-what-in-the-code-decides-that': [
    'Does one slow or dead follower hold up writes?',
    'Must the leader wait for everyone?',
  ],
  'partial-synchrony': ['What does Raft assume about the network?', 'Which timing assumptions does progress need?'],
  'paxos': ['What are the phases and roles of Paxos?', 'What is the difference between prepare and accept?'],
  'pbft-needs-a-view-change-where-is-it-here': [
    'How does Tendermint differ from PBFT?',
    'How does it rotate or replace a proposer?',
  ],
  'placement-across-zones': [
    'Where should the servers go?',
    'Can we run in two data centers, or do we need three, if a whole site goes down?',
  ],
  'primary': ['Who becomes the next primary, and how is it chosen?'],
  'proposer': ["How is each round's proposer chosen in Tendermint?"],
  'prove-that-paxos-never-chooses-two-values': ['Why is Paxos correct?', 'Can a decision change later?'],
  'quorum-intersection': ['Why is a majority enough, rather than all servers?', 'Must quorums be more than half?'],
  'raft-safety-properties': ['What does Raft guarantee?'],
  'read-and-write-quorums': ['Are the quorum reads and writes of Dynamo or Cassandra strongly consistent?'],
  'recovering-from-lost-quorum': [
    'We have lost quorum. What if the majority, most of the nodes or more than half, are dead or gone for good?',
  ],
  'replacing-a-failed-server': [
    'Can a node whose data was wiped rejoin with an empty disk?',
    'How do I swap a broken machine?',
  ],
  'replication-lag': ["Why can't I read my own write?", 'Why does a replica return old data, or go back in time?'],
  'requestvote': ['When does a server grant or refuse its vote?'],
  'roles-and-terms': [
    'Which states can a Raft server be in?',
    'What are term numbers for?',
    'What is the difference between a leader, a follower and a candidate?',
  ],
  'rolling-restart': [
    'How do I upgrade or patch a running cluster?',
    'How do I take the leader down for planned maintenance?',
  ],
  'sharding': [
    "How do I scale beyond one group, when the data doesn't fit on one machine?",
    'What is the difference between sharding and replication?',
  ],
  'show-how-one-lying-server-of-three-breaks-raft': [
    'Can Raft cope with a hacked or lying server?',
    'Is Raft Byzantine fault tolerant?',
  ],
  'simulation': ['How do I reproduce a rare bug in a distributed system?'],
  'stable-checkpoint': ['How does PBFT clean up, or garbage collect, its old messages?'],
  'stable-leader': ['How many round trips does a write take?'],
  'stale-message': ['What if messages arrive late, or out of order?'],
  'taking-a-snapshot-takes-seconds-how-do-you-keep-serving-meanwhile': [
    'How do I write a large snapshot of a big state without blocking or pausing requests?',
  ],
  'term': ['Why does a server step down when it sees a higher term?'],
  'the-leader-has-everything-that-is-committed-why-may-it-not-answer-a-read-from-memory': [
    "Why can't the leader answer reads locally, by itself, without asking the others?",
    'Is it safe for the leader to serve reads alone? Can it return stale data?',
  ],
  'the-log': ['Why replicate a log of commands, instead of copying the data?', 'Why does their order matter?'],
  'the-machine-can-t-keep-up-for-a-long-time-what-are-your-options': [
    'What if applying is slower than committing, and the queue grows?',
  ],
  'two-of-three-acceptors-hold-the-value-v-is-v-chosen': ['Is accepted the same as chosen?'],
  'two-proposers-keep-refusing-each-other-is-anything-broken-and-what-do-you-do': [
    'Can Paxos loop forever and never finish, when proposers fight?',
  ],
  'uncommitted-entries': [
    'What happens to entries that never got committed, because the leader crashed before they reached a majority?',
  ],
  'view-change': ["How do PBFT's replicas replace or get rid of a bad, faulty or silent primary?"],
  'votedfor': ['What keeps a server from voting for two candidates?'],
  'walk-me-through-a-write-in-raft': [
    'How does log replication work?',
    'What happens, step by step, when a client writes a key?',
    'How is a request copied to the followers, from start to finish?',
  ],
  'what-does-an-acceptor-promise-and-what-else-is-in-its-answer': [
    'What is the first phase of Paxos for?',
    'Why does Paxos need two phases?',
  ],
  'what-does-batching-gain-in-raft-and-what-can-it-break': ['How do I speed up Raft, or raise its throughput?'],
  'what-does-each-of-the-three-phases-give': ['Why does PBFT have three rounds of messages?'],
  'what-does-multi-paxos-save-compared-with-one-run-of-paxos-a-slot': [
    'How does Paxos go from a single value to a log of many, with one round trip each?',
    'What is the difference between basic Paxos and Multi-Paxos?',
    'Why is Multi-Paxos faster?',
  ],
  'what-does-pbft-promise-when-the-primary-lies-or-the-network-is-slow': ['What if the primary lies, or is malicious?'],
  'what-does-the-flp-result-say-and-why-are-raft-and-paxos-of-any-use-all-the-same': [
    'Is consensus impossible in an asynchronous network, where messages can be delayed forever?',
    'Does it always terminate?',
  ],
  'what-does-the-lock-protect-and-from-what': [
    'What keeps validators from committing two different blocks, and forking the chain?',
  ],
  'what-happens-with-n-3f-in-practice': [
    "Why can't three generals cope with one traitor?",
    'What if more than a third are faulty?',
  ],
  'what-has-to-be-in-a-snapshot-besides-the-keys-and-values': [
    'What goes into a snapshot?',
    'Which metadata does it store?',
  ],
  'what-has-to-be-on-an-acceptor-s-disk-before-its-promise-leaves-and-what-goes-wrong-otherwise': [
    'What if an acceptor restarts, and forgets its promise?',
  ],
  'what-is-a-byzantine-fault-and-how-does-it-differ-from-a-crash': [
    'What if a server lies or acts maliciously, rather than just stopping?',
  ],
  'what-is-a-split-vote-and-how-does-raft-resolve-it': [
    'What if two servers run for leader at the same time, and tie?',
    'Why are timeouts random?',
    'Can elections go on forever?',
  ],
  'what-is-a-witness': ['Can a small, cheap third machine that votes but stores no data break ties?'],
  'what-is-equivocation-and-why-isn-t-it-simply-a-wrong-message': [
    'What if a node tells different things to different peers?',
  ],
  'what-is-joint-consensus': ['How do I replace several servers at once?'],
  'what-is-prevote-good-for': [
    'Why does a flaky node that reconnects with a high term force an election, and unseat a healthy leader?',
  ],
  'what-is-the-difference-between-a-signature-and-the-sender-s-name-in-the-message': [
    'What stops a node from pretending to be another, impersonating it or forging its messages?',
  ],
  'what-is-the-difference-between-nextindex-and-matchindex-and-why-does-a-leader-need-both': [
    'Why does the leader keep two numbers for each follower?',
    'How does the leader keep track of what each follower has, and what to send next?',
  ],
  'what-is-the-difference-between-raft-and-multi-paxos': [
    'Should I pick Raft or Paxos?',
    'Which is better, or faster?',
  ],
  'what-is-wrong-with-holding-a-mutex-while-you-wait-for-an-rpc': ['Is it safe to hold a lock during a network call?'],
  'what-makes-evidence-convincing-to-a-third-party': ['How do you catch a liar, and prove to others that it cheated?'],
  'what-must-a-raft-server-persist-and-when': [
    'What has to be saved on disk to survive a restart or power cut, and what can stay in memory?',
  ],
  'what-must-a-state-machine-be-so-that-replicating-its-log-is-enough': [
    'Why must commands be deterministic?',
    'Can they use random numbers or the time?',
    'How do replicas end up with the same result?',
  ],
  'what-must-be-on-disk-before-a-server-answers-a-requestvote-and-why': [
    'Could a server forget its vote in a reboot, and vote twice?',
  ],
  'when-an-entry-conflicts-why-does-everything-after-it-have-to-go': [
    "What if a follower's log has extra or wrong entries?",
  ],
  'when-does-a-raft-server-restart-its-election-timer': ['When does a follower reset its timeout?'],
  'when-exactly-is-a-raft-log-entry-committed': [
    'When is a write final, permanent and safe from loss?',
    'How many copies does it need?',
  ],
  'when-is-a-value-chosen-and-who-knows': ['How do learners find out what Paxos has decided?'],
  'when-may-the-client-be-told-that-its-write-succeeded-why-not-once-the-leader-has-it-on-disk': [
    'When is it safe to tell the client OK, that its write succeeded or is done?',
  ],
  'when-should-a-server-take-one': [
    'How often should I compact?',
    'How do I keep the log from growing forever, and running out of disk space?',
  ],
  'when-to-use-a-crdt': [
    'When is consensus overkill, or the wrong tool?',
    'Can I avoid it, and merge edits made offline?',
  ],
  'where-does-the-table-of-sessions-live-and-what-follows-from-that': [
    'How do servers remember which requests they have seen, across restarts and snapshots?',
  ],
  'which-protocols-do-etcd-zookeeper-chubby-and-spanner-use': [
    'Which real systems, databases and products use Raft or Paxos?',
  ],
  'which-value-may-a-proposer-propose-and-why-that-one': [
    "Why can't a proposer use its own value?",
    "Why does it adopt someone else's?",
  ],
  'why-does-a-majority-of-promises-suffice-why-not-all-acceptors-why-not-two': ['Why does Paxos need a majority?'],
  'why-does-a-new-raft-leader-append-a-no-op-entry': [
    'Why does a freshly elected leader first write an empty or dummy entry?',
  ],
  'why-is-it-safe-to-add-one-server-to-a-raft-cluster-directly-but-not-two': [
    'How do I add or remove nodes, to grow or shrink a running cluster?',
    'Why is changing several members at once dangerous?',
  ],
  'why-is-one-shared-replica-enough-in-raft-and-not-here': [
    "Why isn't a simple majority enough against Byzantine nodes?",
  ],
  'why-is-the-last-term-compared-before-the-length': [
    'Does the longest log win?',
    'How does a server decide whom to vote for, and whose log is newer?',
  ],
  'why-may-a-leader-not-commit-an-entry-of-an-earlier-term-once-it-is-on-a-majority': [
    'Why must old entries wait for an entry of the current term?',
    'What is Figure 8?',
    'Can an old entry that most servers store still be overwritten?',
  ],
  'why-may-an-entry-that-is-in-a-server-s-log-not-be-applied-yet': [
    'What is the difference between committed and applied?',
    'When may a command be executed?',
  ],
  'why-must-a-follower-not-simply-cut-its-log-at-prevlogindex-and-append-what-the-message-carries': [
    "Why not just overwrite the follower's log?",
    'Can a delayed, duplicated or reordered append message delete good entries?',
  ],
  'why-must-a-lease-s-expiry-go-through-the-replicated-log': ['How is a lock released if its owner crashes?'],
  'why-must-it-be-possible-to-get-out-of-a-lock-and-when-is-that-safe': [
    'Can a locked validator change its vote, or is it stuck forever?',
  ],
  'why-no-ops-couldn-t-new-commands-fill-the-holes': ['Can Paxos commit out of order, and leave gaps in its log?'],
  'why-two-votes': [
    'Why is one round of voting not enough?',
    'What is the difference between a prevote and a precommit?',
  ],
  'why-was-paxos-found-hard-to-build-on-and-what-did-raft-do-about-that': [
    'Why was Raft invented, when Paxos already existed?',
    'Why is Raft easier to understand?',
  ],
  'you-awaited-a-reply-what-has-to-be-looked-at-before-you-use-it': [
    'What can change while my code waits for a response?',
  ],
  'you-need-to-tolerate-the-loss-of-two-servers-why-five-and-not-four': [
    'Why an odd number of nodes?',
    'Is four better than three, or two than one?',
    'How many machines can fail?',
  ],
};

export function everydayQuestionsOf(anchor: string): string {
  return getOwn(EVERYDAY_QUESTIONS, anchor)?.join(' ') ?? '';
}
