import type { Rule } from '../../harness/trace/checker.ts';

/** The rules that failure reports cite in task 16 (Byzantine faults). */
export const faultsRules = {
  weakest: {
    id: 'WEAKEST-CLASS',
    name: 'A node gets the weakest fault class that explains its observed behaviour',
    source: 'Lamport, Shostak & Pease 1982, §1',
  },
  network: {
    id: 'BLAME',
    name: 'A node is blamed only for its own actions and omissions',
    source: 'Lamport, Shostak & Pease 1982, §2',
  },
  // Equivocation. A "place" is a protocol position for which a correct node signs only one value.
  twoWords: {
    id: 'TWO-WORDS',
    name: 'A node is proven Byzantine only if it has signed two conflicting values',
    source: 'Lamport, Shostak & Pease 1982, §2',
  },
  amnesia: {
    id: 'STABLE-STORAGE',
    name: 'A promise is on disk, so it survives a crash',
    source: 'Chandra, Griesemer & Redstone 2007, §5.1',
  },
  bound: {
    id: 'MADE-FOR',
    name: 'A protocol tolerates only the faults that it was designed for',
    source: 'Lamport, Shostak & Pease 1982, §2',
  },
  // A "shell" is the wrapper that tampers with a Byzantine node's messages.
  shells: {
    id: 'SHELLS',
    name: "A faulty node misbehaves only as its behaviour specifies, and can't forge another node's signature",
    source: 'Lamport, Shostak & Pease 1982, §1, §2',
  },
  attacks: {
    id: 'ATTACK',
    name: 'One Byzantine node can break a protocol that tolerates only crashes',
    source: 'Lamport, Shostak & Pease 1982, §1',
  },
  checksum: {
    id: 'CHECKSUM',
    name: 'A message with a detected bit flip counts as lost, not as Byzantine',
    source: 'Chandra, Griesemer & Redstone 2007, §5.1',
  },
} as const satisfies Record<string, Rule>;
