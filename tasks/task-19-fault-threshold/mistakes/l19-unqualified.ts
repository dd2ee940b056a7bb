import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-UNQUALIFIED',
  title: 'the 3f + 1 bound is applied even to a system that is both synchronous and signed',
  symptom: 'The code claims “agreement needs more than 3f replicas” for every system.',
  why: 'The bound is often quoted without its assumptions. It was first proved for unsigned messages. With signatures it still holds, but only if message delays have no known bound.',
  hints: [
    'A correct replica has received nothing from S3. In which systems does it know that S3 is faulty? If S3 sends two replicas conflicting messages, in which systems can they prove it?',
    'With signatures and synchrony, a protocol can tolerate any number of faults (Dolev & Strong 1983; Lamport, Shostak & Pease 1982 has signed messages, too). With partial synchrony it takes 3f + 1, signatures or not (Dwork, Lynch & Stockmeyer 1988). Without signatures it takes 3f + 1 as well, even with synchrony (Pease, Shostak & Lamport 1980).',
    'Return false if messages are signed and delays also have a known limit. Replicas can then forward signed messages, which arrive before anyone decides. The bound holds in the other three models.',
  ],
  source: 'Dwork, Lynch & Stockmeyer 1988; Dolev & Strong 1983',
  step: 4,
  affects: ['needsThirds'],
};
