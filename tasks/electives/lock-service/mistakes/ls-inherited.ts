import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-INHERITED',
  title: 'a lease from a snapshot does not get a new local deadline',
  symptom: 'After a change of leader, a lease expires at once, or a dead holder keeps its lock.',
  why: "A deadline looks like part of the lease, but it is a reading of one server's clock.",
  hints: [
    'A lease arrives in a snapshot from a server whose clock is an hour behind. When does it end here?',
    'A new master does not know when old leases end, so it assumes the longest possible lease (Burrows 2006, §2.9).',
    'Keep deadlines in state.own. If findExpired meets a lease without one, store now plus ttlMs.',
  ],
  fixes: {
    applyEntry:
      "Store each lease's ttlMs in state.machine, but no deadline or other clock reading. A snapshot takes the machine to servers whose clocks differ.",
    findExpired:
      'Keep deadlines in state.own, not in state.machine. If findExpired meets a lease without a deadline, store now plus ttlMs. A lease from a snapshot has none, because this server never applied its entry.',
  },
  source: 'Burrows 2006, §2.9',
  step: 3,
  affects: ['applyEntry', 'findExpired'],
};
