import type { RewordedTests } from './manifest.ts';

/**
 * By task, the shipped tests that were reworded after their release, as `'released name': 'name in task.json'`. Results
 * keep the released name as `name`, and have the other as `title`, even if the two are equal.
 *
 * Never remove or change a released name. `api/released-names.test.ts` says what to edit after a rewording.
 */
export const REWORDED_TESTS: Readonly<Record<string, RewordedTests>> = {
  'task-01-log-replication': {
    'starts each leadership knowing nothing about its followers':
      'resets nextIndex and matchIndex after every election',
    "stamps a client's command with its own term": "appends a client's command with the leader's current term",
    'names the entry before the ones it sends': "builds AppendEntries from the follower's nextIndex",
    'looks further back after a refusal': 'advances after a success and goes back after a rejection',
    'counts what the answered request carried': 'sets matchIndex from the request that succeeded',
    'lets no late reply undo progress': 'keeps its progress when a reply is late or duplicated',
    'heeds the terms of requests and replies': 'steps down on a higher term and ignores replies from old terms',
    'brings every follower of Figure 7 to its own log': 'repairs followers with missing or conflicting entries',
    'does not count what it appended after it had asked': 'does not count entries appended after the request was sent',
    'survives many refusals from an empty follower': 'handles a burst of rejections from an empty follower',
    'counts no success of an earlier leadership': 'ignores a successful reply from its previous term as leader',
    'replicates through loss, duplication, delay and pauses':
      'replicates despite message loss, duplication, delays and pauses',
    'brings an empty follower up in every order of messages': 'updates an empty follower, regardless of message order',
    'replicates two entries to one follower in every order of messages':
      'replicates two new entries, regardless of message order',
  },
  'task-02-log-matching': {
    'refuses earlier leaders and follows current ones': 'rejects stale leaders and follows the current leader',
    'compares the previous entry by index and by term':
      'rejects entries unless prevLogIndex and prevLogTerm match its log',
    'checks a heartbeat like any other message': 'runs the consistency check on heartbeats too',
    'keeps entries that a late, shorter message leaves out': 'deletes entries only from the first conflict on',
    'deletes a conflicting entry and all that follow it': 'stores the entries of an accepted message',
    'commits only what the message has verified':
      'never raises commitIndex past the last entry that a message verifies',
    'writes to disk before it answers': 'persists its state before it replies',
    "brings every follower of Figure 7 to the leader's log": 'repairs a log with missing, extra or conflicting entries',
    'loses no committed entry to messages that arrive late': 'keeps committed entries when messages arrive late',
    'never commits a tail that the leader has not verified':
      "commits only entries that are known to match the leader's",
    'has on disk what it has confirmed': 'keeps its term and acknowledged entries after a crash',
    'keeps the logs matching through crashes and partitions': 'keeps logs consistent through crashes and partitions',
    'keeps what it has confirmed, in every order of messages':
      'keeps acknowledged entries, regardless of message order',
    'replaces a tail that conflicts, in every order of messages':
      'replaces conflicting entries, regardless of message order',
  },
  'task-03-commitment': {
    'finds the highest index that a majority holds': 'finds the highest index stored on a majority',
    'needs more than half, in clusters of any size': 'requires more than half of the servers in any cluster size',
    'compares indices as numbers': 'compares indices as numbers, not as strings',
    'counts the leader once, with what is on its own disk': 'counts the leader once, and only the entries on its disk',
    'commits nothing of an earlier term by counting its copies':
      'does not commit an entry from an earlier term by counting its copies',
    'commits earlier entries along with one of its own term':
      'commits earlier entries together with an entry from the current term',
    'never takes commitIndex back': 'advances commitIndex, and never lowers it',
    'survives Figure 8 when the old entry is overwritten':
      'does not commit an older entry that a later leader replaces',
    'survives Figure 8 when the new entry comes in time':
      'commits an older entry once a current-term entry reaches a majority',
    "commits nothing that the leader's own crash could undo": 'does not commit an entry that a leader crash could lose',
    'keeps every committed entry through crashes and partitions':
      'keeps committed entries through crashes and partitions',
    'commits no sooner and no later than a majority holds the entry':
      'commits an entry exactly when a majority has stored it',
    'loses no committed entry in four terms, whatever is lost':
      'never loses a committed entry, even if messages are lost',
  },
  'task-04-state-machine': {
    'gives every operation its result': 'returns the correct result for put, get, delete, cas and noop',
    'compares values, however they are written': 'compares cas values by content, ignoring the order of object fields',
    "answers what can't be done, and goes on": 'returns an error result for a failed command and continues',
    'refuses an entry that is not due': 'throws when an entry is applied out of order',
    'applies what is committed, in order, and nothing else': 'applies only committed entries, in log order',
    'has one digest for the same contents, and another for others':
      'computes the digest from the contents, ignoring key order',
    'shares nothing with the log or with its callers':
      'shares no mutable objects between the store, the log and callers',
    'answers nobody by itself': 'applies and reports each entry once, and sends no replies',
    'applies nothing that another leader replaces': 'never applies an entry that a later leader replaces',
    'rebuilds the same machine after a crash': 'rebuilds the same state from the log after a crash',
    'applies each entry once, however slow the machine is':
      'applies each entry once when the state machine or disk is slow',
    'leaves the answers to those who were asked': 'sends no client replies when servers in a cluster apply entries',
    'keeps the replicas alike through crashes and partitions':
      'keeps all stores identical through crashes and partitions',
    'applies three entries in order, in every order of events':
      'applies three entries in log order under every event order',
  },
  'task-05-election-restriction': {
    'compares the last terms first, and then the lengths': 'compares logs by last term first, then by length',
    'votes as the servers of Figures 7 and 8 would': 'votes only for a candidate whose log is at least as up-to-date',
    'gives one vote a term': 'votes only for the first acceptable candidate of each term',
    'adopts a later term, whatever becomes of the vote':
      'adopts a higher term, and persists its term and vote before it replies',
    'writes its vote to disk before it answers': 'becomes a candidate, persists its own vote, and asks every peer',
    'counts servers, not answers': "counts each server's vote once per term, and adopts a reply's higher term",
    'elects a leader where all logs are equal': 'elects a leader when all logs are equal',
    'never elects a second leader in a term': 'never elects two leaders in the same term',
    'keeps its vote through a crash and through a slow write': 'keeps its vote through crashes and slow disk writes',
    'stands for election though another keeps asking in vain':
      'does not reset the election timer when it rejects a vote request',
    'puts its own election off when it has given its vote': 'resets the election timer when it grants a vote',
    'recovers from crashes and flapping partitions with nothing lost':
      'recovers from crashes and repeated partitions without data loss',
    'elects nobody who lacks a committed entry': 'never elects a server that is missing a committed entry',
    'elects one leader a term, in every order of messages':
      'elects at most one leader per term, regardless of message order',
  },
  'task-06-live-commitment': {
    'answers the client whose entry was applied': "replies to a client when the client's entry is applied",
    'tells no client the result of another entry': 'sends heartbeats, and gives each command an entry and a waiter',
    'tells waiting clients the truth when it steps down': "replies 'unknown' to waiting clients when it steps down",
    'commits when a majority holds the entry, and not before':
      'commits an entry when a majority has stored it, and not before',
    'commits in one round trip while two of five are cut off':
      'commits in one round trip while two of five servers are unreachable',
    'waits for no follower that is slow or paused': 'commits without waiting for slow or paused followers',
    'keeps its heartbeats going while answers are missing':
      'keeps sending heartbeats while some followers do not reply',
    'acknowledges nothing that could still be lost': 'never reports success for a command that could still be lost',
    'uses no answer of an earlier leadership': 'ignores old replies and stops acting as leader after it steps down',
    'answers every client, whoever leads in the end':
      'replies correctly to every client across leader changes and retries',
    'goes on through partitions, crashes, pauses and slow disks':
      'makes progress despite partitions, crashes, pauses and slow disks',
    'commits and answers rightly in every order of replies':
      'commits and replies correctly, regardless of message order',
    'carries nothing over from one leadership to the next':
      'does not reuse old replies or waiting clients after it is re-elected',
  },
  'task-07-apply-channel': {
    'applies what is committed, and answers who waits for it': 'applies each committed entry once and in order',
    'executes a request once, however often it is in the log':
      'executes a request once even if the log contains duplicates',
    'never executes a request after a later one': "skips a request whose seq is lower than the client's latest seq",
    'keeps the sessions with the replicated state':
      'keeps sessions in state.sessions across role changes and snapshots',
    'tells no client the result of another entry': 'sends each waiting client the result of its own entry',
    'tells waiting clients the truth when it steps down': "replies 'unknown' to waiting clients when it steps down",
    'confirms entries at once while the machine is busy': 'applies slow commands without making Raft wait',
    'holds no elections because of a slow machine': 'replies to clients that wait behind a long backlog',
    'applies each entry once and in order, however slow the machine is':
      'executes each request once when the state machine is slow',
    'knows a retry that comes to another leader': 'detects a retry that the client sends to a new leader',
    'comes to the same again after a crash in the middle of a batch':
      'rebuilds the same state if it crashes while applying entries',
    'answers every client, whoever leads in the end': 'replies to every client across leader changes',
    'keeps machines and sessions alike through crashes and partitions':
      'keeps state and sessions identical through crashes and partitions',
    'applies three entries in order, in every order of events': 'applies a log with a retry under every event order',
    'answers rightly in every order of a step-down, retries and turns of the machine':
      'replies correctly when step-downs and retries happen in any order',
  },
  'task-08-no-op': {
    'adds one entry of its own term, and writes it': "appends and persists one entry with the leader's current term",
    'adds an entry that does nothing': 'appends a no-op that changes no key and opens no session',
    'adds it once a term, however many votes come': 'appends only one no-op per term when more votes arrive',
    'commits nothing by winning': 'appends its no-op without committing or applying anything',
    'serves no read before it has committed an entry of its own term':
      'serves reads exactly when its commitIndex is known to be complete',
    'serves reads from then on': 'serves reads only as the leader',
    'commits what earlier leaders left, with no client asking':
      'commits entries from earlier terms without any client request',
    'survives Figure 8 with a no-op in each term':
      'stays safe when a leader crashes before its no-op is fully replicated',
    'gives no read index that misses what was committed':
      'returns a read index that covers every entry committed before the read',
    'adds one no-op a term when votes come late and twice':
      'appends one no-op per term despite late votes and leader changes',
    'keeps every rule through crashes and partitions': 'keeps commits and reads correct through crashes and partitions',
    'loses no committed entry in four terms, whatever is lost':
      'never loses a committed entry, even if messages are lost',
    'adds one no-op and serves only sound reads, in every order of votes':
      'appends one no-op and serves only safe reads, regardless of message order',
  },
  'task-09-snapshots': {
    'finds every entry by its index, whatever was cut off': 'finds log entries by index before and after compaction',
    'takes a snapshot of what is applied, and of nothing else':
      'saves exactly the applied state in a snapshot, and restores it',
    'cuts off what a snapshot includes, and nothing else':
      'replaces applied entries with a snapshot, and loses none in a crash',
    'sends its snapshot to whom the log no longer reaches':
      'sends the snapshot when a follower needs a discarded entry',
    'sees of AppendEntries what its log can be compared with':
      'skips the part of an AppendEntries that the snapshot already covers',
    'takes over the snapshot of the current leader': "installs a snapshot unless the leader's term is stale",
    'loses nothing that goes beyond the snapshot': 'keeps entries and state that are newer than a received snapshot',
    'knows what a peer holds by the snapshot that it has taken':
      'updates matchIndex and the term from InstallSnapshot replies',
    'keeps a bounded log, and restarts from its snapshot': 'keeps the log short and restarts from its snapshot',
    'brings back a server that has missed what was cut off': 'uses a snapshot to update a follower that is far behind',
    'keeps what was confirmed when a snapshot comes late': 'keeps acknowledged entries when a snapshot arrives late',
    'has the snapshot on disk before the log is cut': 'never persists a compacted log without its snapshot',
    'labels a snapshot with what is in it, while entries are applied':
      'takes consistent snapshots while entries are being applied',
    'executes no request again that a snapshot has seen': 'does not execute a retried request again after a snapshot',
    'installs a snapshot and takes entries, in every order':
      'installs a snapshot and later entries, regardless of message order',
  },
  'task-10-linearizable-kv': {
    'turns requests into commands of the client’s session': 'appends each write and cas with its clientId and seq',
    'answers no read from one server’s memory alone': 'answers no request from local state alone',
    'tells a client what became of its command': "converts a command's outcome into the client's reply",
    'says for certain only what is certain': 'returns a definite error only when the outcome is certain',
    'specifies the register, one operation at a time': 'specifies read, write and cas on a single register',
    'reads nothing stale from a server that is cut off': 'never serves a stale read from a partitioned server',
    'confirms its leadership after a read has come, not before':
      'confirms its leadership with a majority before it serves a read',
    'serves no read when another server may lead, however fast the clocks run':
      "serves no stale read when the servers' clocks run at different speeds",
    'leaves open what may still take effect when leadership is lost':
      'does not report failure for a command that may still commit',
    'executes an operation once, however often its client asks':
      'executes an operation once, even if the client retries',
    'stays in doubt when the first attempt had no answer':
      'does not report failure when an earlier attempt got no reply',
    'records what nobody answered as unknown': 'reports an operation as unknown when no reply arrives',
    'goes on with a majority, and comes together again':
      'makes progress with a majority and catches up after a partition',
    'is linearizable whatever happens': 'stays linearizable despite crashes, partitions and message loss',
    'is linearizable in every order of events': 'stays linearizable in every order of events',
  },
  'task-11-paxos-prepare': {
    'can tell which of two ballots is higher': 'compares ballots in the correct order',
    'makes ballots that nobody else makes': 'creates higher ballots that are unique to each proposer',
    'begins with a new ballot, and asks the acceptors':
      'persists a new ballot and sends prepares to at least a majority',
    'promises what is higher, and nothing that is lower': 'promises higher ballots and rejects lower ones',
    'tells with its promise what it has accepted': 'reports the accepted ballot and value in its promise',
    'writes its promise to disk before it answers': 'persists a promise before replying',
    'counts acceptors, and for one ballot': 'starts phase 2 exactly once, after a majority promises the ballot',
    'tries again above the ballot that refused it': 'retries with a higher ballot than the nack reports',
    'uses no ballot twice, crash or not': 'never reuses a ballot, even after a crash',
    'keeps its promise through a crash and through a slow write':
      'keeps its promise despite crashes and slow disk writes',
    'proposes with a majority behind it, and never against it':
      'retries until a majority promises, and never replaces a chosen value',
    'gets a value chosen, though it is refused and not heard':
      'gets a value chosen despite rejections and lost messages',
    'agrees through crashes, lost messages and rivals':
      'chooses one value despite crashes, lost messages and other proposers',
    'lets two proposers choose one value, in every order of messages':
      'lets two proposers choose only one value, in any message order',
    'remembers its promises and its ballots, wherever it crashes':
      'remembers its promises and ballots after a crash at any point',
  },
  'task-12-paxos-accept': {
    'proposes the value of the highest ballot it is told of':
      'picks the value of the highest ballot reported in the promises',
    'takes any value for a value': 'announces any value once, when a majority has voted for it',
    'asks for one value under its ballot': 'sends the same accept request to at least a majority',
    'accepts unless a higher ballot was promised': 'accepts a ballot unless it has promised a higher one',
    'promises what it accepts': 'updates its promised ballot when it accepts a higher ballot',
    'writes what it accepts to disk before it answers': 'persists an accepted value before replying',
    'learns what a majority has accepted under one ballot':
      'learns a value when a majority accepts it under one ballot',
    'leaves a chosen value alone, whoever proposes next': 'keeps a chosen value when another proposer starts a ballot',
    'carries on the value of the highest ballot':
      "proposes the highest ballot's value if promises report several values",
    'learns nothing before it is chosen': 'does not learn a value before it is chosen',
    'has on disk what it has accepted': 'keeps accepted values despite crashes and slow disk writes',
    'comes to a choice, and every proposer learns it': 'gets a value chosen, and every proposer learns it',
    'agrees through crashes, lost messages and rivals':
      'chooses one value despite crashes, lost messages and other proposers',
    'chooses one value, in every order of messages': 'chooses one value, regardless of message order',
    'keeps to it with a third ballot, in every order of messages': 'never lets a third ballot change the chosen value',
  },
  'task-13-paxos-safety': {
    'sees where a promise or a ballot’s one value is broken': 'detects violations of PROMISE-MONO and ONE-VALUE',
    'sees proposals that no majority makes safe': 'detects a proposal that is not justified by a majority of promises',
    'sees a second choice, whatever has been overwritten':
      'detects two chosen values, even when votes were overwritten',
    'counts the votes of a ballot, not of a value': 'counts votes separately for each ballot',
    'asks for nothing that the rules don’t ask for': 'tells unusual histories from those that break a rule',
    'tells which acceptors forced a value': 'reports which acceptors forced the proposer to use each value',
    'judges what a cluster has done': 'accepts a recorded history until an unsafe proposal is added',
    'judges what a cluster could not have done': 'rejects recorded histories that were edited to break a rule',
    'finds what two ballots can break': 'finds protocol bugs that need at most two ballots',
    'finds what it takes three ballots to break': 'finds protocol bugs that need three ballots',
    'accuses no protocol that is correct': 'reports no counterexample for a correct protocol',
    'certifies the nodes of tasks 11 and 12': 'reports the Paxos nodes of tasks 11 and 12 as safe',
  },
  'task-14-multi-paxos': {
    'prepares every open slot at once': 'sends a prepare that covers all open slots',
    'promises for all slots, and tells of each': 'reports its vote in every slot that the prepare covers',
    'proposes the highest ballot’s value in each slot, under its own':
      "proposes the highest reported ballot's value in each open slot",
    'fills holes with no-ops': 'fills gaps in the log with no-ops',
    'goes through phase 1 once': 'resends and announces only safe values with a heartbeat',
    'leads by a majority for this very ballot, until it hears of a higher one':
      'leads with a majority of promises until it sees a higher ballot',
    'accepts slot by slot, under one promise': 'keeps one vote per slot, and steps down for a higher ballot',
    'executes what is chosen in the order of the slots': 'executes chosen commands in slot order',
    'executes a request once, in however many slots it lies':
      'executes a request once, even if it is chosen in several slots',
    'takes nothing for chosen that was accepted under another ballot':
      'learns a value only when a majority accepts it under one ballot',
    'settles what a dead leader has left open': 'completes the slots that a crashed leader left open',
    'stops when another leads': 'steps down when another server starts a higher ballot',
    'brings everybody to the same log': 'gives every server the same log, even a server that was behind',
    'executes once what a client asks twice': 'executes a request once when its client retries',
    'agrees through crashes, lost messages and rivals':
      'agrees on one log despite crashes, lost messages and competing leaders',
    'chooses one value a slot, in every order of messages': 'chooses one value per slot, regardless of message order',
  },
  'task-15-raft-vs-multi-paxos': {
    'tells what Raft’s messages are for': 'classifies Raft messages by their purpose',
    'tells what Multi-Paxos’s messages are for': 'classifies Multi-Paxos messages by their purpose',
    'finds entries and attempts in messages': 'extracts entries and election attempts from messages',
    'measures what entries cost while one leader leads': 'measures the cost of replication in the steady phase',
    'measures a change of leaders up to its first new commit':
      'measures a leader change until the first new entry is committed',
    'runs both stacks under the same conditions, from every seed':
      'runs Raft and Multi-Paxos with the same seeds and conditions',
    'counts what entries cost as they were sent': 'reports the metrics of the steady phase in simulated runs',
    'counts a change of leaders to its end': 'reports the metrics of the leader change in simulated runs',
    'counts what a change brings where much is left open': 'measures a leader change with many uncommitted entries',
    'sums up all of the runs': "computes each metric's mean or median from all runs",
    'claims what follows from the data': 'makes only claims that the measurements support',
    'claims nothing that another seed disproves': 'claims a difference only if it holds for every seed',
    'counts proxies, and calls them so': 'reports the complexity proxies and labels them as proxies',
    'follows n and u wherever they go': 'measures different cluster sizes and numbers of uncommitted entries',
  },
  'task-16-byzantine-faults': {
    'calls silence a crash, and no more': 'classifies silence as a crash and skipped messages as an omission',
    'blames no node for what the network does': 'does not blame a node for network faults',
    'takes two signed words for one place for a lie, and nothing less':
      'classifies a node as Byzantine only if it signs conflicting values',
    'knows a forgotten promise from a crash': 'distinguishes a crash from a vote forgotten after a restart',
    'says what a protocol is made for': 'knows which faults each protocol tolerates',
    'lets out what each behaviour says': 'sends the messages that each faulty behaviour requires',
    'makes a lost message of a flipped bit': 'drops corrupted messages and delivers intact messages',
    'breaks Election Safety with one liar of three': 'breaks Election Safety with one Byzantine server out of three',
    'breaks Leader Completeness with one liar of three':
      'breaks Leader Completeness with one Byzantine server out of three',
    'breaks the agreement of Paxos with one liar of three':
      'breaks agreement in Paxos with one Byzantine server out of three',
    'lies so that whoever trusts believes it': 'breaks Raft and Paxos by forging votes, entries and acknowledgements',
    'leaves PBFT’s agreement alone, whatever it does':
      'cannot break agreement in PBFT with one faulty replica out of four',
    'classifies every short history': 'classifies every short list of observations',
  },
  'task-17-pbft': {
    'gives each request that its client has signed a number':
      'assigns a sequence number to each correctly signed client request',
    'accepts a pre-prepare if all of it is in order': 'accepts a pre-prepare only if it passes every check',
    'keeps to the first pre-prepare of a number': 'accepts only one pre-prepare per view and sequence number',
    'is prepared by matching prepares of 2f backups': 'sends a commit as soon as a quorum has voted',
    'counts votes for one digest at one place': 'counts only signed prepares that match the first pre-prepare',
    'counts a vote for whoever has signed it': 'counts only signed commits that match the pre-prepare',
    'is committed when it is prepared, with 2f + 1 commits': 'requires 2f + 1 votes in both phases',
    'keeps what comes early': 'executes a prepared request on a quorum of commits, in any order',
    'executes in the order of the numbers': 'executes requests in sequence number order',
    'executes a request once, and replies to its client': 'executes each request once and replies to its client',
    'waits for f + 1 equal replies': 'makes the client wait for f + 1 matching replies',
    'serves its clients, and all replicas come to the same':
      'serves clients and executes the same requests on all replicas',
    'goes on while a backup is silent or slow': 'makes progress while a backup is silent or slow',
    'goes on while a backup lies': 'makes progress while a backup is Byzantine',
    'agrees, whatever the primary tells whom': 'keeps replicas in agreement when the primary equivocates',
    'executes in the same order everywhere, however late the messages come':
      'executes in the same order on all replicas despite late messages',
    'gives its clients no result that is a lie': "never lets a client accept a Byzantine replica's false result",
    'bears a primary that says anything, in every order of messages':
      'tolerates a Byzantine primary, regardless of message order',
  },
  'task-18-equivocation': {
    'takes two digests for one place as evidence': 'reports evidence and passes it on to all peers',
    'accuses nobody who has given one word a place':
      'returns evidence only for two digests of one signer, type and slot',
    'believes signatures, and nothing else': 'identifies the sender by the signature and ignores forged messages',
    'keeps the first ballot, whatever comes after it': "remembers a replica's first vote when other votes arrive",
    'judges evidence by itself': 'accepts valid evidence and rejects invalid evidence',
    'lets certificates decide, and no plurality': 'requires 2f + 1 votes for a certificate, not just the most votes',
    'counts as before when somebody is accused': 'still requires 2f + 1 votes after a replica is accused',
    'accuses nobody while all go by the rules': 'accuses no replica unless one equivocates',
    'brings both halves together when the primary tells two stories':
      'detects a primary that sends conflicting pre-prepares to the backups',
    'tells everybody what one replica has found out': 'spreads evidence to all correct replicas',
    'accuses no correct replica, whatever a liar makes up':
      'never accuses a correct replica, even if messages are forged',
    'goes on, and agrees, beside whoever contradicts itself':
      'keeps agreement and makes progress while a replica equivocates',
    'agrees when somebody is accused and somebody is slow':
      'keeps agreement when one replica is accused and another is slow',
    'bears a primary that says anything, and finds it out':
      'tolerates and detects an equivocating primary, regardless of message order',
  },
  'task-19-fault-threshold': {
    'tells how many faults so many replicas bear': 'computes how many faults n replicas tolerate',
    'names the quorums of some sizes': 'computes the range of safe and live quorum sizes',
    'names no quorum where there is none': 'returns null only when no quorum size is both safe and live',
    'sees which quorums are safe, and shows why others aren’t':
      'checks that a quorum size is safe, or gives a counterexample',
    'sees which quorums are live, and shows who stops others':
      'checks that a quorum size is live, or gives a counterexample',
    'knows in which models the bound holds': 'knows which system models require 3f + 1 replicas',
    'splits those whose quorums are too small': 'finds an attack on agreement when quorums are too small',
    'stops those whose quorums are too large': 'finds an attack on progress when quorums are too large',
    'finds no attack where there is none': 'finds no attack only when quorums are safe and live',
    'names quorums that bear liars and silence': 'chooses quorums that tolerate Byzantine and silent replicas',
    'is right about all sizes up to 13': 'computes the right bounds for every cluster of up to 13 replicas',
    'is right about every quorum of up to eight': 'verifies every quorum size for clusters of up to eight replicas',
    'names a quorum that bears an attacker who tries everything':
      'chooses a quorum that is safe against every attack by the primary',
  },
  'task-20-tendermint': {
    'proposes in its turn': 'proposes its validValue again, with its validRound',
    'prevotes what is proposed, once a round': 'proposes in its turn, and prevotes once per round',
    'keeps to what it has locked': 'prevotes for its locked value, and for no new value',
    'lets go of it when more than two thirds have':
      'checks the proof for a validRound, and lets only a newer quorum override its lock',
    'locks and precommits what more than two thirds have prevoted':
      'locks and precommits a value after a quorum of prevotes',
    'counts voting power, strictly more than two thirds':
      'requires more than two thirds of the voting power for a quorum',
    'decides what more than two thirds have precommitted in one round':
      'decides a value after a quorum of precommits in one round',
    'decides in whichever round that was': 'proposes, votes and decides after timeouts and in later rounds',
    'tries every rule, whatever comes last': 'applies each rule regardless of which message arrives last',
    'goes on to the next round, or to where the others are':
      'votes nil or starts the next round on a timeout, and skips to later rounds',
    'ignores a timeout of another place': 'ignores stale timeouts from an earlier step, round or height',
    'writes what it signs to disk before it sends it': 'persists its proposal and its prevote before sending them',
    'decides height after height, whoever is faulty': 'decides several heights in a row despite faulty validators',
    'decides once the network is calm again': 'decides a value after the network becomes stable again',
    'keeps to its lock, whatever is proposed': 'keeps its lock when later rounds propose other values',
    'decides by the votes of one round, whichever that is':
      'starts timeouts that grow with the round, and decides in any round',
    'is the same validator after a restart': 'keeps its votes and its lock after a restart',
    'says again after a restart what may never have left': 'resends its signed messages after a restart',
    'bears whatever a faulty proposer says of what is locked':
      'keeps its lock in every message order, despite a Byzantine proposer',
    'never votes twice, wherever it crashes': 'never signs conflicting votes, no matter when it crashes',
  },
  'lock-service': {
    'grants a lock to one client at a time': 'grants a lock to one client at a time',
    'raises the token with every grant': 'issues a higher fencing token with every grant',
    'answers a retry as it did the first time': 'returns the original result for a retried request',
    'ends a lease only by an expire entry for it': 'expires a lease only when it applies a matching expire entry',
    'reports a lease when its time has passed': 'reports a lease as expired once its ttlMs has passed',
    'refuses outdated tokens at the storage server': 'rejects late writes, even after a crash',
    'keeps tokens and values through a storage crash': 'rejects a former holder once a later one has used the value',
    'loses no update when a holder pauses': 'loses no update when a lock holder pauses',
    'survives lost replies, dead holders and new leaders':
      'handles lost replies, crashed lock holders and leader changes',
    'keeps every rule through random faults': 'keeps the lock service correct under random faults',
    'loses no update in any order of an expiry, a late write and a crash':
      'loses no update in any order of an expiry, a late write and a crash',
  },
  'membership': {
    'uses the latest configuration in the log': 'uses the latest configuration in the log',
    'stores the configuration as of the snapshot': 'gives a snapshot the configuration as of its last included entry',
    'counts a majority of the members, and nobody else': 'counts only members towards a majority',
    'campaigns unless its removal is committed': 'lets a removed server campaign only until the removal is committed',
    'ignores vote requests only while a leader is active': 'ignores vote requests only while a leader is active',
    'removes a server, and replies once that is committed': 'removes a server and replies once the change is committed',
    'adds a server once it has caught up': 'adds a server only after it has caught up',
    'carries out one change at a time': 'carries out one change at a time',
    'starts no change before it has committed in its term':
      'rejects changes until it has committed an entry in its own term',
    'leads until its own removal is committed':
      'ends a change when deposed, and leads until its own removal is committed',
    'grows from one server and replaces its founder': 'grows a one-server cluster and removes the original server',
    'keeps the right configuration through truncation, snapshots and restarts':
      'keeps the right configuration after truncation, snapshots and restarts',
    'is not disrupted by a removed server, and votes for a new one':
      'denies votes to a removed server, but votes for a new member',
    'loses no entry when two leaders start different changes':
      'loses no committed entry when two leaders start different changes',
    'keeps every rule through random changes and faults': 'stays correct under random membership changes and faults',
    'stays safe in every order of competing changes':
      'stays safe in every event order when configuration changes compete',
  },
  'view-change': {
    'reports its checkpoint and every certificate': 'includes its checkpoint and every certificate in a VIEW-CHANGE',
    'accepts a VIEW-CHANGE only with complete proofs':
      'accepts a VIEW-CHANGE only with valid signatures and certificates',
    'proposes the latest prepared requests, and fills the gaps':
      'proposes the latest prepared requests, and null requests for gaps',
    'accepts a NEW-VIEW only if it follows from a quorum':
      'accepts a NEW-VIEW only if a correct primary could have sent it',
    'leaves a view on a timeout or with f + 1 others': 'leaves a view on a timeout or after f + 1 VIEW-CHANGEs',
    'starts and enters each view once': 'starts or enters each view once, with 2f + 1 valid VIEW-CHANGEs',
    'starts its timer with a quorum, and doubles it':
      'starts its timer after 2f + 1 VIEW-CHANGEs and doubles the timeout',
    'replaces faulty primaries, even two in a row': 'replaces faulty primaries, even two in a row',
    'carries committed requests into the new view': 'carries committed requests into the new view',
    'lets no faulty replica take over': 'does not let one faulty replica force or forge a view change',
    'agrees despite random delays and lies': 'keeps agreement despite random delays and Byzantine replicas',
    'keeps a committed request in every order of a lying view change':
      'tolerates a Byzantine new primary, regardless of message order',
  },
  'viewstamped': {
    'joins a view change, and reports its whole log': 'joins a view change and sends its whole log in the DoViewChange',
    'starts the view from the most recent log': 'starts the new view with the most recent log',
    'replaces its log only when it enters a later view': 'replaces its log only when it enters a later view',
    'answers a recovery only in normal status': 'responds to a Recovery message only in normal status',
    'takes no part while it recovers': 'ignores view changes while it is recovering',
    'recovers from f + 1 fresh responses and the latest primary':
      'needs f + 1 responses to recover, one of them from the latest primary',
    'discards the promises of a replica that has restarted':
      'discards earlier messages from a replica that has restarted',
    'keeps committed operations through view changes': 'keeps committed operations through view changes and restarts',
    'recovers without losing what it acknowledged': 'recovers without losing operations that it acknowledged',
    'keeps every rule through random crashes and partitions': 'stays correct under random crashes and partitions',
    'loses no operation in any order of view changes and a restart':
      'loses no operation, even if a replica restarts during view changes',
  },
};
