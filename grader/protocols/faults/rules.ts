import type { Rule } from '../../harness/trace/checker.ts';

/** The rules that failure reports cite in task 16 (Byzantine faults). */
export const faultsRules = {
  weakest: {
    id: 'WEAKEST-CLASS',
    name: 'A node gets the weakest class that explains what was seen of it',
    source: 'Lamport, Shostak & Pease 1982, §1',
  },
  network: {
    id: 'BLAME',
    name: 'Only what a node itself has done, or failed to do, counts against it',
    source: 'Lamport, Shostak & Pease 1982, §2',
  },
  // Equivocation. A "place" is a protocol position for which a correct node signs only one value.
  twoWords: {
    id: 'TWO-WORDS',
    name: 'Only two signed values for one place prove that a node lies',
    source: 'Lamport, Shostak & Pease 1982, §2',
  },
  amnesia: {
    id: 'STABLE-STORAGE',
    name: 'A crash erases no promise: it is on disk',
    source: 'Chandra, Griesemer & Redstone 2007, §5.1',
  },
  bound: {
    id: 'MADE-FOR',
    name: 'A protocol tolerates the faults that it is made for, and no more',
    source: 'Lamport, Shostak & Pease 1982, §2',
  },
  // A "shell" is the wrapper that tampers with a Byzantine node's messages.
  shells: {
    id: 'SHELLS',
    name: 'A lie is well formed, and told in the liar’s own name',
    source: 'Lamport, Shostak & Pease 1982, §1, §2',
  },
  attacks: {
    id: 'ATTACK',
    name: 'One liar can break a protocol that is made for crashes',
    source: 'Lamport, Shostak & Pease 1982, §1',
  },
  checksum: {
    id: 'CHECKSUM',
    name: 'A message with a detected flipped bit counts as lost, not as a lie',
    source: 'Chandra, Griesemer & Redstone 2007, §5.1',
  },
} as const satisfies Record<string, Rule>;
