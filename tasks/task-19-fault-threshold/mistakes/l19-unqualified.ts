import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-UNQUALIFIED',
  title: 'the 3f + 1 bound is applied to the wrong system models',
  symptom:
    'The code claims “agreement needs more than 3f replicas” for every system. Or it says that signatures alone, or a known bound on delays alone, remove the bound.',
  why: 'The bound is often quoted without its assumptions. It was first proved for unsigned messages. With signatures it still holds, but only if message delays have no known bound.',
  hints: [
    'A correct replica has received nothing from S3. In which systems does it know that S3 is faulty? If S3 sends two replicas conflicting messages, in which systems can they prove it?',
    'With signatures and synchrony, a protocol can tolerate any number of faults (Dolev & Strong 1983; Lamport, Shostak & Pease 1982 has signed messages, too). With partial synchrony it takes 3f + 1, signatures or not (Dwork, Lynch & Stockmeyer 1988). Without signatures it takes 3f + 1 as well, even with synchrony (Pease, Shostak & Lamport 1980).',
    'Check both assumptions. The 3f + 1 bound applies unless messages are signed and delays also have a known limit. So it holds in three of the four combinations.',
  ],
  source: 'Dwork, Lynch & Stockmeyer 1988; Dolev & Strong 1983',
  step: 4,
  affects: ['needsThirds'],
};
