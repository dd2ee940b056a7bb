import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-UNPREPARED-COMMIT',
  title: 'a replica executes on a quorum of commits without being prepared itself',
  symptom:
    "Commits arrive before prepares, and a replica executes a request without a prepared certificate. If the primary then fails, this replica can't prove to the next primary what it executed.",
  why: '2f + 1 replicas report that they have prepared the request, which looks like enough. But PBFT also requires this replica to hold the certificate, which it reports during a view change.',
  hints: [
    'The commits of all other replicas arrive before the second prepare. Does this replica have a prepared certificate yet?',
    'A request is committed at a replica only if that replica has prepared it and has a quorum of matching commits (committed-local in Castro & Liskov 1999, §4.2).',
    'Before you execute, check first that the request is prepared, then count commits. Make this check after every message, prepares included.',
  ],
  source: 'Castro & Liskov 1999, §4.2',
  step: 4,
};
