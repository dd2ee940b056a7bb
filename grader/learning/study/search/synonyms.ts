import type { GlossaryNames } from './search-entry.ts';
import { searchWordsOf, stemOf, termsOf } from './terms.ts';

/**
 * Each line has words that may stand for each other, in any form. Technical names belong in the glossary. An example is
 * no synonym: an entry on blockchains doesn't answer a question about Bitcoin.
 */
const EVERYDAY_SYNONYMS = `
  server, node, machine, replica, computer, host, box, instance, member, peer
  lack, miss
  reduce, lower, fewer
  grow, increase
  leader, master, primary, boss, coordinator, in charge
  follower, secondary, slave, standby
  client, user, customer, caller, app, application
  crash, die, fail, down, offline, outage, kill, unavailable, gone, silent
  restart, reboot, come back, rejoin, reconnect, power loss, power cut, recover
  partition, cut off, isolated, disconnected, network split, netsplit, unreachable
  byzantine, lie, malicious, traitor, evil, dishonest, cheat, hacked, compromised, attacker, bad actor, misbehave
  honest, correct
  equivocation, different things, conflicting messages, two faced, contradict
  majority, quorum, more than half, most servers, most nodes
  overlap, intersect, in common
  choose, pick, select, decide
  elect, become leader, become the leader, pick a leader, choose a leader, leader chosen, win
  split vote, tie, same number of votes, nobody wins
  step down, resign, give up, deposed
  failover, take over, takeover, leader change
  transfer, hand over, handover
  persist, save, disk, durable, fsync, flush, remember
  disk, drive, ssd, storage
  lose, wipe, forget, disappear, gone, destroy, vanish
  delete, remove, truncate, discard, drop, throw away, erase, trim, get rid
  overwrite, roll back, rollback, undo, revert
  replace, swap
  compaction, snapshot, growing forever, grow forever, log grow, log too big, disk fill, shrink
  stale, old, outdated, out of date, obsolete
  earlier, previous, old, former, prior, past
  latest, newest, recent, fresh, up to date
  behind, lag, catch up, slow follower
  duplicate, twice, repeated, double, more than once, deduplication
  retry, resend, try again, send again
  reply, answer, respond, response, acknowledge, ack, confirm
  reject, refuse, deny, turn down
  apply, execute, run
  command, request, operation
  rpc, message
  entry, record
  write, update
  value, data
  no op, noop, empty entry, dummy, blank
  hole, gap, missing slot, empty slot
  heartbeat, ping, keepalive, alive
  timeout, timer, deadline
  random, randomized, jitter
  succeed, success, acknowledge
  clock, wall time
  pause, freeze, gc, garbage collection, hang
  stall, stuck, block, hang, no progress
  dueling, compete, fight, outbid, preempt, interrupt
  flapping, keeps changing, unstable, constant elections, frequent elections
  disrupt, disturb, kick out, flaky, destabilize
  diverge, disagree, conflict, mismatch, inconsistent, out of sync, drift apart
  corruption, bit flip, bit rot, damaged
  zone, data center, datacenter, data centre, datacentre, dc, az, site, rack
  region, continent, country, geo, geographic, wan, far apart, world
  place, spread, deploy, placement
  witness, tiebreaker, tie breaker
  membership, add a server, add a node, remove a server, remove a node, resize, reconfigure
  upgrade, rolling restart, maintenance, patch, downtime
  latency, how long, delay
  fast, quick, speed, performance, throughput, slow
  scale, more servers, more nodes, sharding
  cost, expensive, overhead, price, cheap
  large, big, huge, gigabytes
  size, number, how many, how big, how large
  odd, even number, uneven
  third, 3f+1
  tolerate, survive, withstand, cope, handle
  prevent, avoid, stop, protect
  guarantee, ensure, make sure
  detect, notice, find out, figure out, learn, discover, spot, know
  test, check, verify
  evidence, proof
  slashing, punish, penalty
  signature, sign, cryptography, crypto, authenticate
  differ, compare, comparison, distinguish
  mistake, bug, pitfall, error, gotcha, get wrong
  common, top, typical, frequent, usual, classic
  summary, rules, recap, cheat sheet, overview, summarize, revise, nutshell
  hard, difficult, complicated, complex, confusing
  easy, easier, simple, simpler, understandability
  fix, repair, resolve, solve
  phase, stage, round
  same time, simultaneous, at once, concurrent
  immediately, right away, straight away, as soon as, right after
  in flight, in progress, halfway, midway, middle
  permanently, for good, forever
  real systems, real world, in practice, production, products, companies, industry
  alternative, something else, instead, overkill, not use
  contain, include, inside
  skip, omit, leave out, drop
  two, 2, multiple
  three, 3
  four, 4
  five, 5
  crash fault, cft
  byzantine, bft`;

/** Phrases that lead to the book's word after the colon, but not back. An even amount leads to why sizes are odd. */
const PARAPHRASES = `
  write to disk, store on disk, keep on disk, be on disk, survive a restart, survive a crash: persist
  in sync: synchronized
  twice, two times: two
  sync: synchronous
  async: asynchronous
  kv: key value
  db: database
  config: configuration
  diff: difference
  four, six, eight: odd
  not reach, not talk to, not hear from, cutoff, cut in half, cut in two, split in half, unplug: partition
  boot, revive, resurrect, reappear: restart
  unresponsive, blackout: crash
  asleep, hiccup, blip, glitch: pause
  oust, overthrow, dethrone, demote: deposed
  appoint, nominate: elect
  rogue, sabotage, deceive: byzantine
  spoof, tamper: forge
  sluggish, laggy, straggler, slowdown, degrade: slow
  boost, accelerate: speed
  starve, stalemate: livelock
  bloat, balloon, get longer, get bigger, get larger, getting longer, getting bigger, getting larger: grow
  prune, cleanup, ditch, scrap, abandon, decommission, retire, evict: remove
  clobber: overwrite
  propagate, disseminate: replicate
  resubmit, reissue, retransmit: retry
  supermajority: quorum
  unanimous, unanimity: all
  resilient, robust, immune: tolerate
  mitigate, safeguard: prevent
  redirect: forward
  partway, midst: middle`;

export interface Synonym {
  /** The stems of the words that a query may have, with its stop words. */
  readonly typed: readonly string[];
  /** The terms to search for too. */
  readonly phrase: readonly string[];
}

/** A glossary entry's other names lead to its term, but not back, because many are only examples of it. */
export function listSynonyms(glossary: GlossaryNames): readonly Synonym[] {
  const synonym = (typed: string, meant: string): Synonym => ({
    typed: searchWordsOf(typed).map(stemOf),
    phrase: termsOf(meant),
  });
  const everyday = EVERYDAY_SYNONYMS.split('\n').flatMap((line) => {
    const group = line.split(',');
    // Without its stop words, a phrase such as `not use` means something else.
    const searchable = group.filter((meant) => termsOf(meant).length >= Math.min(2, searchWordsOf(meant).length));
    return group.flatMap((typed) =>
      searchable.filter((meant) => meant !== typed).map((meant) => synonym(typed, meant)),
    );
  });
  const paraphrases = PARAPHRASES.trim()
    .split('\n')
    .flatMap((line) => {
      const [phrases = '', meant = ''] = line.split(':');
      return phrases.split(',').map((typed) => synonym(typed, meant));
    });
  return [
    ...everyday,
    ...paraphrases,
    ...glossary.flatMap(([term = '', ...others]) => others.map((name) => synonym(name, term))),
  ];
}
