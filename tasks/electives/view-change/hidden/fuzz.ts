// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { drawList, property, shuffled, swarm, viewChangeRules, viewChangeSpace } from '#harness/suite';
import type { FuzzTarget, Random } from '#harness/suite';
import type { Signed, ViewChange } from '#tasks/electives/view-change';
import { Cluster } from './calls.ts';
import { proofDefects, proposalDefects, viewChangeDefects } from './defect-calls.ts';
import { ReplicaHistory } from './replica-calls.ts';
import { acceptedRow, historyRow, makeViewChangeRow, planRow, rejectedRow } from './rows.ts';
import { sizes } from './sizes.ts';

const drawReplicas = (random: Random): Cluster => new Cluster(random.pick([1, 1, 1, 2, 2, 3]));

function drawQuorum(random: Random): {
  cluster: Cluster;
  view: number;
  viewChanges: Signed<ViewChange>[];
  last: Signed<ViewChange>;
} {
  const cluster = drawReplicas(random);
  const view = random.pick([1, 2, 3, 4, 11, 101]);
  const viewChanges = cluster.drawViewChanges(random, view);
  return { cluster, view, viewChanges, last: viewChanges.at(-1) as Signed<ViewChange> };
}

const anyReport = property({
  rule: viewChangeRules.report,
  weight: 1,
  row: (random) => {
    const { cluster, last } = drawQuorum(random);
    return makeViewChangeRow({ name: 'generated certificates', cluster, returns: last });
  },
});

export const anyViewChange = property({
  rule: viewChangeRules.proof,
  weight: 3,
  row: (random) => {
    const { cluster, last } = drawQuorum(random);
    return random.chance(0.6)
      ? rejectedRow({ cluster, valid: last, defect: random.pick(viewChangeDefects) })
      : acceptedRow({ cluster, message: last });
  },
});

export const anyPlan = property({
  rule: viewChangeRules.plan,
  weight: 3,
  row: (random) =>
    planRow({
      name: 'generated certificates',
      tags: ['generated'],
      viewChanges: shuffled(drawQuorum(random).viewChanges, random),
    }),
});

export const anyNewView = property({
  rule: viewChangeRules.verification,
  weight: 3,
  row: (random) => {
    const { cluster, view, viewChanges } = drawQuorum(random);
    const message = cluster.newView(view, viewChanges);
    return random.chance(0.6)
      ? rejectedRow({ cluster, valid: message, defect: random.pick([...proofDefects, ...proposalDefects]) })
      : acceptedRow({ cluster, message });
  },
});

function drawHistory(random: Random, { hasNewViews }: { readonly hasNewViews: boolean }): ReplicaHistory {
  const cluster = drawReplicas(random);
  const self = cluster.primary(random.between(0, 3));
  const others = cluster.servers.filter((id) => id !== self);
  const history = new ReplicaHistory(cluster, self).viewChanges(1, random.pick(others));
  drawList(random, 10 + 5 * cluster.f, () => {
    const { view: current, status, hasTimer } = history.expected;
    const view = Math.max(1, current + random.pick([status === 'normal' ? 1 : 0, 0, 0, 1, 1, 2, -1, 9]));
    if (random.chance(0.15) && (hasTimer || status === 'normal')) return history.timeout();
    if (hasNewViews && random.chance(0.15) && cluster.primary(view) !== self)
      return history.newView(view, random.pick(['valid', 'second', 'invalid'] as const));
    if (random.chance(0.15))
      return history.invalidViewChange(view, random.pick(others), random.pick(['signature', 'certificate'] as const));
    return history.viewChanges(view, random.pick(others));
  });
  return history;
}

export const anyEvents = property({
  rule: viewChangeRules.leaving,
  weight: 6,
  row: (random) =>
    historyRow({
      name: 'a generated series of events',
      tags: ['generated'],
      history: drawHistory(random, { hasNewViews: true }),
      because:
        'A replica joins a view change after VIEW-CHANGEs from f + 1 others. It starts the timer or the view after 2f + 1 VIEW-CHANGEs, including its own. It enters each view at most once, and only with a valid NEW-VIEW.',
    }),
});

/** The part of `anyEvents` that needs only step 4. */
export const anyMoves = property({
  rule: viewChangeRules.leaving,
  row: (random) =>
    historyRow({
      name: 'a generated series of events',
      tags: ['generated'],
      history: drawHistory(random, { hasNewViews: false }).untilEntry().ignoringTimer(),
      because: 'A replica leaves its view on a timeout, or after VIEW-CHANGEs from f + 1 others.',
    }),
});

/** The part of `anyEvents` that needs only steps 4 and 5. */
export const anyTimedMoves = property({
  rule: viewChangeRules.timer,
  row: (random) =>
    historyRow({
      name: 'a generated series of events',
      tags: ['generated'],
      history: drawHistory(random, { hasNewViews: false }).untilEntry(),
      because:
        'A replica joins a view change after VIEW-CHANGEs from f + 1 others. It starts the timer after 2f + 1 VIEW-CHANGEs, including its own.',
    }),
});

export const targets: readonly FuzzTarget[] = [
  swarm(viewChangeSpace, { outlasts: true, sizes: [sizes] }),
  anyReport,
  anyViewChange,
  anyPlan,
  anyNewView,
  anyEvents,
];
