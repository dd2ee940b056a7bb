// Ways to make a valid VIEW-CHANGE or NEW-VIEW invalid. Each becomes a row in which the replica must reject it.

import { digest, requestOf } from '#harness/suite';
import type { NewView, PbftPrepare, PreparedCertificate } from '#tasks/electives/view-change';
import type { Signed, ViewChange, ViewPrePrepare } from '#tasks/electives/view-change';
import { changeAndSign, Cluster, forged } from './calls.ts';

/** A change that makes a valid message invalid in exactly one way. */
export type Defect<T extends object> = readonly [
  tag: string,
  description: string,
  apply: (valid: Signed<T>, cluster: Cluster) => Signed<T>,
];

const otherRequest = requestOf('C3', 9);

const replaceLast = <T>(items: readonly T[], change: (last: T) => T): T[] =>
  items.map((item, i) => (i === items.length - 1 ? change(item) : item));

/** Returns a function that cuts a message's last certificate down to 2f prepares, and then applies `change` to it. */
function changeLastCertificate(
  change: (valid: PreparedCertificate, cluster: Cluster, message: ViewChange) => Partial<PreparedCertificate>,
): Defect<ViewChange>[2] {
  return (message, cluster) =>
    changeAndSign(message, {
      prepared: replaceLast(message.prepared, ({ prePrepare, prepares }) => {
        const minimal = { prePrepare, prepares: prepares.slice(0, 2 * cluster.f) };
        return { ...minimal, ...change(minimal, cluster, message) };
      }),
    });
}

function changeLastPrepare(
  change: (last: Signed<PbftPrepare>, first: Signed<PbftPrepare>, primary: string) => Signed<PbftPrepare>,
): Defect<ViewChange>[2] {
  return changeLastCertificate(({ prePrepare, prepares }) => ({
    prepares: replaceLast(prepares, (last) => change(last, prepares[0] ?? last, prePrepare.signer)),
  }));
}

/** Apply these defects only to a VIEW-CHANGE that has a certificate. */
export const viewChangeDefects: readonly Defect<ViewChange>[] = [
  ['outer-signature', "the VIEW-CHANGE's signature is forged", forged],
  [
    'checkpoint',
    'the checkpoint has no proof',
    (message) => changeAndSign(message, { prepared: [], checkpoint: { ...message.checkpoint, seq: 200, proof: [] } }),
  ],
  [
    'inner-signature',
    "a certificate's pre-prepare is forged",
    changeLastCertificate(({ prePrepare }) => ({ prePrepare: forged(prePrepare) })),
  ],
  ['inner-signature', "one of a certificate's 2f prepares is forged", changeLastPrepare(forged)],
  [
    'pre-prepare',
    "a backup signed a certificate's pre-prepare",
    changeLastCertificate(({ prePrepare }, cluster) => ({
      prePrepare: changeAndSign(prePrepare, {}, cluster.primary(prePrepare.view + 1)),
    })),
  ],
  [
    'pre-prepare',
    "a certificate's request does not match its digest",
    changeLastCertificate(({ prePrepare }) => ({ prePrepare: changeAndSign(prePrepare, { request: otherRequest }) })),
  ],
  [
    'pre-prepare',
    "a certificate has a null request with another request's digest",
    changeLastCertificate(({ prePrepare: { view, seq } }, cluster) => {
      const { prePrepare, prepares } = cluster.certificate(view, seq, otherRequest);
      return { prePrepare: changeAndSign(prePrepare, { request: null }), prepares };
    }),
  ],
  [
    'count',
    'a certificate has only 2f − 1 prepares',
    changeLastCertificate(({ prepares }) => ({ prepares: prepares.slice(1) })),
  ],
  ['count', "one of a certificate's 2f prepares is a duplicate", changeLastPrepare((_, first) => first)],
  [
    'count',
    "one backup signed two of a certificate's 2f prepares, under different names",
    changeLastPrepare((last, first) => changeAndSign(last, {}, first.signer)),
  ],
  [
    'count',
    "one of a certificate's 2f prepares is from its view's primary",
    changeLastPrepare((last, _, primary) => changeAndSign(last, { replica: primary }, primary)),
  ],
  [
    'match',
    "one of a certificate's 2f prepares has another digest",
    changeLastPrepare((last) => changeAndSign(last, { digest: digest(otherRequest) })),
  ],
  [
    'match',
    "one of a certificate's 2f prepares has another view",
    changeLastPrepare((last) => changeAndSign(last, { view: last.view + 1 })),
  ],
  [
    'match',
    "one of a certificate's 2f prepares has another sequence number",
    changeLastPrepare((last) => changeAndSign(last, { seq: last.seq + 1 })),
  ],
  [
    'range',
    'a certificate is from the new view itself',
    changeLastCertificate(({ prePrepare }, cluster, { view }) =>
      cluster.certificate(view, prePrepare.seq, otherRequest),
    ),
  ],
  [
    'range',
    'a certificate is not above the checkpoint',
    changeLastCertificate((_, cluster, { checkpoint }) => cluster.certificate(0, checkpoint.seq, otherRequest)),
  ],
];

/** Returns a function that changes a NEW-VIEW's VIEW-CHANGEs, and recomputes its pre-prepares to match them. */
function changeViewChanges(
  change: (valid: NewView['viewChanges'], cluster: Cluster) => NewView['viewChanges'],
): Defect<NewView>[2] {
  return ({ view, viewChanges }, cluster) => cluster.newView(view, change(viewChanges, cluster));
}

function changeLastPrePrepare(
  change: (last: Signed<ViewPrePrepare>, cluster: Cluster) => Signed<ViewPrePrepare>,
): Defect<NewView>[2] {
  return (message, cluster) =>
    changeAndSign(message, { prePrepares: replaceLast(message.prePrepares, (last) => change(last, cluster)) });
}

/**
 * Defects in a NEW-VIEW's signature or quorum. Apply them only to a NEW-VIEW that has exactly 2f + 1 VIEW-CHANGEs. The
 * last VIEW-CHANGE must have a certificate.
 */
export const proofDefects: readonly Defect<NewView>[] = [
  ['sender', "the NEW-VIEW's signature is forged", forged],
  [
    'sender',
    'a backup signed the NEW-VIEW',
    (message, cluster) => changeAndSign(message, {}, cluster.primary(message.view + 1)),
  ],
  ['quorum', 'the NEW-VIEW has only 2f VIEW-CHANGEs', changeViewChanges((all) => all.slice(0, -1))],
  [
    'quorum',
    'two of the VIEW-CHANGEs are from the same replica',
    changeViewChanges((all) => replaceLast(all, (last) => changeAndSign(last, {}, all[0]?.signer))),
  ],
  [
    'quorum',
    'a VIEW-CHANGE is for a later view',
    changeViewChanges((all) => replaceLast(all, (last) => changeAndSign(last, { view: last.view + 1 }))),
  ],
  [
    'quorum',
    'a VIEW-CHANGE is for an earlier view',
    changeViewChanges((all) => replaceLast(all, (last) => changeAndSign(last, { view: last.view - 1, prepared: [] }))),
  ],
  ['contents', "a VIEW-CHANGE's signature is forged", changeViewChanges((all) => replaceLast(all, forged))],
  [
    'contents',
    'a VIEW-CHANGE has a certificate without prepares',
    changeViewChanges((all, cluster) =>
      replaceLast(all, (last) => changeLastCertificate(() => ({ prepares: [] }))(last, cluster)),
    ),
  ],
];

/** Defects in what a NEW-VIEW proposes. It must have a pre-prepare and exactly 2f + 1 VIEW-CHANGEs. */
export const proposalDefects: readonly Defect<NewView>[] = [
  // A design may ignore the extra message, and then rejects only the pre-prepare that follows from it.
  [
    'contents',
    'the NEW-VIEW uses an extra VIEW-CHANGE whose certificate has no prepares',
    ({ view, viewChanges, prePrepares }, cluster) => {
      const unprovenCertificate = cluster.certificate(view - 1, (prePrepares.at(-1)?.seq ?? 0) + 1, otherRequest, 0);
      return cluster.newView(view, [
        ...viewChanges,
        cluster.viewChange(cluster.primary(view - 1), view, [unprovenCertificate]),
      ]);
    },
  ],
  [
    'proposals',
    'the NEW-VIEW proposes a different request than the prepared one',
    changeLastPrePrepare(({ view, seq }, cluster) => cluster.prePrepare(view, seq, otherRequest)),
  ],
  [
    'proposals',
    'the NEW-VIEW moves a request to another sequence number',
    changeLastPrePrepare((last) => changeAndSign(last, { seq: last.seq + 1 })),
  ],
  [
    'proposals',
    'the NEW-VIEW omits the last pre-prepare',
    (message) => changeAndSign(message, { prePrepares: message.prePrepares.slice(0, -1) }),
  ],
  [
    'proposals',
    'the NEW-VIEW omits the first pre-prepare',
    (message) => changeAndSign(message, { prePrepares: message.prePrepares.slice(1) }),
  ],
  [
    'proposals',
    'the NEW-VIEW has two pre-prepares for one sequence number',
    ({ view, viewChanges, prePrepares }, cluster) =>
      cluster.newView(view, viewChanges, [
        ...prePrepares,
        { seq: prePrepares.at(-1)?.seq ?? 0, request: otherRequest },
      ]),
  ],
  [
    'proposal-form',
    'a pre-prepare has the right digest, but another request',
    changeLastPrePrepare((last) => changeAndSign(last, { request: otherRequest })),
  ],
  [
    'proposal-form',
    'a pre-prepare has the right request, but another digest',
    changeLastPrePrepare((last) => changeAndSign(last, { digest: digest(otherRequest) })),
  ],
  [
    'proposal-form',
    'a pre-prepare is for another view of the same primary',
    changeLastPrePrepare((last, { servers }) => changeAndSign(last, { view: last.view + servers.length })),
  ],
  ['proposal-form', "a pre-prepare's signature is forged", changeLastPrePrepare(forged)],
  [
    'proposal-form',
    'a backup signed a pre-prepare',
    changeLastPrePrepare((last, cluster) => changeAndSign(last, {}, cluster.primary(last.view + 1))),
  ],
];
