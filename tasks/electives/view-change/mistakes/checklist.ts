import type { Checklist } from '#mistake';

const report = 'includes its checkpoint and every certificate in a VIEW-CHANGE';
const validViewChange = 'accepts a VIEW-CHANGE only with valid signatures and certificates';
const plan = 'proposes the latest prepared requests, and null requests for gaps';
const validNewView = 'accepts a NEW-VIEW only if a correct primary could have sent it';
const leaving = 'leaves a view on a timeout or after f + 1 VIEW-CHANGEs';
const entering = 'starts or enters each view once, with 2f + 1 valid VIEW-CHANGEs';
const timer = 'starts its timer after 2f + 1 VIEW-CHANGEs and doubles the timeout';
const faultyPrimaries = 'replaces faulty primaries, even two in a row';
const committedRequests = 'carries committed requests into the new view';
const takeover = 'does not let one faulty replica force or forge a view change';
const randomFaults = 'keeps agreement despite random delays and Byzantine replicas';
const anyOrder = 'tolerates a Byzantine new primary, regardless of message order';

export const checklist: Checklist = [
  {
    step: 7,
    title:
      'the pre-prepares are compared with the plan one by one, but the two lengths are not, so a missing or extra one passes',
    affects: ['isValidNewView', 'onNewView'],
  },
  {
    step: 7,
    title: "a pre-prepare's `view`, signer, signature or `digest` is not checked, only its `seq` and `request`",
    affects: ['isValidNewView', 'onNewView'],
    tests: [validNewView, randomFaults],
  },
  {
    step: 7,
    title: 'requests are compared with `===` instead of by their digests, so an equal copy counts as another request',
    affects: ['isValidNewView', 'onNewView'],
    tests: [validNewView, entering, committedRequests, randomFaults, anyOrder],
  },
  {
    step: 7,
    title:
      "the expected plan comes from this replica's own certificates or stored messages, instead of the attached VIEW-CHANGEs",
    affects: ['isValidNewView', 'onNewView'],
    tests: [validNewView, entering, committedRequests, randomFaults, anyOrder],
  },
  {
    step: 6,
    title: "`onViewChange` starts the timer or sends another NEW-VIEW although the status is already `'normal'`",
    affects: ['onTimeout', 'onViewChange'],
    tests: [entering, faultyPrimaries, committedRequests, takeover, randomFaults],
  },
  {
    step: 6,
    title: "the primary's quorum includes VIEW-CHANGEs for higher views, instead of only those for exactly its view",
    affects: ['onTimeout', 'onViewChange'],
    tests: [entering, takeover, randomFaults],
  },
  {
    step: 6,
    title:
      '`onNewView` enters only the view that the replica is changing to, and ignores a valid NEW-VIEW for a higher view',
    affects: ['onNewView'],
    tests: [entering, randomFaults],
  },
  {
    step: 6,
    title: 'the primary does not both broadcast its NEW-VIEW and call `ctx.enterView` itself',
    affects: ['onTimeout', 'onViewChange'],
    tests: [entering, faultyPrimaries, committedRequests],
  },
  {
    step: 6,
    title:
      "`isValidNewView` does not check the signature of that view's primary, or does not check every attached VIEW-CHANGE",
    affects: ['isValidNewView', 'onNewView'],
    tests: [entering, takeover, validNewView, anyOrder],
  },
  {
    step: 5,
    title: 'the replica does not count its own VIEW-CHANGE, which `ctx.broadcast` sends only to the others',
    affects: ['onTimeout', 'onViewChange'],
    tests: [timer, entering, faultyPrimaries],
  },
  {
    step: 5,
    title: 'only VIEW-CHANGEs for exactly `state.view` count for the timer, although those for higher views count too',
    affects: ['onTimeout', 'onViewChange'],
    tests: [timer, faultyPrimaries, randomFaults],
  },
  {
    step: 5,
    title: 'a replica that follows others to a higher view leaves its old timer running',
    affects: ['onTimeout', 'onViewChange'],
    tests: [timer],
  },
  {
    step: 5,
    title: 'each further VIEW-CHANGE stops the timer and starts it again, although the view stays the same',
    affects: ['onTimeout', 'onViewChange'],
    tests: [timer],
  },
  {
    step: 4,
    title:
      'the stored views are sorted in ascending order or as text, so the replica does not find the highest view that f + 1 have reached',
    affects: ['onTimeout', 'onViewChange'],
    tests: [leaving, randomFaults],
  },
  {
    step: 4,
    title:
      'only VIEW-CHANGEs for one and the same view count towards the f + 1, although those for higher views count too',
    affects: ['onTimeout', 'onViewChange'],
    tests: [leaving, takeover, randomFaults],
  },
  {
    step: 4,
    title:
      "a signer's stored VIEW-CHANGE is lost: a late or invalid one replaces it, or a change of view deletes one for a higher view",
    affects: ['onTimeout', 'onViewChange', 'onNewView'],
    tests: [leaving, entering, randomFaults],
  },
  {
    step: 4,
    title:
      "a move omits one of its parts: setting `state.view`, setting the status `'changing'`, or broadcasting the VIEW-CHANGE",
    affects: ['onTimeout', 'onViewChange'],
    tests: [leaving],
  },
  {
    step: 3,
    title: 'a certificate whose request is `null` is treated as missing, so a request from a lower view wins',
    affects: ['planNewView'],
    tests: [plan, randomFaults],
  },
  {
    step: 3,
    title:
      'the plan does not end exactly at the highest number with a certificate, or is not empty if none is above the checkpoint',
    affects: ['planNewView'],
    tests: [plan, committedRequests],
  },
  {
    step: 3,
    title: 'the assignments are in the order of the certificates, or sorted as text, instead of by ascending `seq`',
    affects: ['planNewView'],
    tests: [plan],
  },
  {
    step: 2,
    title:
      "a pre-prepare's `digest` is not compared with `ctx.digest(request)`, or the comparison is skipped for a `null` request",
    affects: ['isValidViewChange'],
    tests: [validViewChange, randomFaults],
  },
  {
    step: 2,
    title: "a prepare counts although its `view`, `seq` or `digest` differs from the pre-prepare's",
    affects: ['isValidViewChange'],
    tests: [validViewChange],
  },
  {
    step: 2,
    title:
      "a bound is missing or allows equality: a certificate's `seq` must be above the checkpoint's, and its `view` below the message's",
    affects: ['isValidViewChange'],
    tests: [validViewChange],
  },
  {
    step: 2,
    title: "a check uses this replica's own view or checkpoint, or the primary of another view than the certificate's",
    affects: ['isValidViewChange'],
    tests: [validViewChange, committedRequests, randomFaults],
  },
  {
    step: 2,
    title: "the VIEW-CHANGE's own signature is not verified, or its checkpoint is not checked with `ctx.isStable`",
    affects: ['isValidViewChange'],
    tests: [validViewChange, takeover],
  },
  {
    step: 1,
    title: 'the message has `state.view` or `state.view + 1` as its view, instead of the parameter `view`',
    affects: ['makeViewChange'],
    tests: [report, leaving],
  },
  {
    step: 1,
    title: 'the message is returned without `ctx.sign`, or a field is added or changed after signing',
    affects: ['makeViewChange'],
    tests: [report],
  },
];
