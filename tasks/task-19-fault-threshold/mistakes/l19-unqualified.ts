import type { Evidence, Mistake } from '#mistake';

const models = 'knows in which models the bound holds';

const holdsAlways = ({ rows }: Evidence): boolean => rows({ test: models, tag: 'bound-lifted' }).length > 0;
const liftedByOne = ({ rows }: Evidence): boolean => rows({ test: models, tag: 'bound-holds' }).length > 0;

export const mistake: Mistake = {
  id: 'L19-UNQUALIFIED',
  title: 'the bound is stated without its model',
  symptom:
    'The code claims “agreement needs more than 3f replicas” for every system. Or it says that signatures alone, or a known bound on delays alone, remove the bound.',
  why: 'People quote the theorem without its first line. It was proven for messages that nobody can sign. With signatures it still holds, but only where messages may be late for an unknown time.',
  fix: 'Name the model. The bound doesn’t hold where messages are signed *and* every delay has a known bound; everywhere else it does.',
  hints: [
    'A correct replica has heard nothing from S3. In which systems does it know that S3 is faulty? And if S3 has told two others two different things, in which systems can they prove it?',
    'With signatures and synchrony, a protocol can tolerate any number of faults (Dolev & Strong 1983; Lamport, Shostak & Pease 1982 has signed messages, too). With partial synchrony it takes 3f + 1, signatures or not (Dwork, Lynch & Stockmeyer 1988). Without signatures it takes 3f + 1 as well, even with synchrony (Pease, Shostak & Lamport 1980).',
    'The bound fails in just one of the four combinations: the one with both signatures and bounded delays.',
  ],
  source: 'Dwork, Lynch & Stockmeyer 1988; Dolev & Strong 1983',
  affects: ['needsThirds'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it claims the bound where delays are bounded and messages are signed',
      seen: holdsAlways,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'it says that signatures alone, or bounded delays alone, remove the bound',
      seen: liftedByOne,
    },
  ],
};
