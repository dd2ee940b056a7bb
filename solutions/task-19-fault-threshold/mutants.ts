import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L19-2F1-ALWAYS',
    edits: [{ find: 'const least = Math.floor((n + f) / 2) + 1;', replace: 'const least = 2 * f + 1;' }],
  },
  {
    mistake: 'L19-2F1-ALWAYS',
    step: 2,
    design: 'formula',
    edits: [
      { find: 'const safe = 2 * quorum - n >= f + 1;', replace: 'const safe = quorum >= 2 * f + 1;' },
      { find: 'if (2 * quorum <= n + f)', replace: 'if (quorum < 2 * f + 1)' },
    ],
  },
  {
    mistake: 'L19-2F1-ALWAYS',
    design: 'search',
    edits: [
      {
        find: '  let least = 1;\n  while (least + least <= n + f) least++;\n  let most = n;\n  while (most > n - f) most--;\n  return least > most ? null : { least, most };',
        replace: '  const enough = 2 * f + 1;\n  return n > 3 * f ? { least: enough, most: enough } : null;',
      },
    ],
  },

  {
    mistake: 'L19-AVAIL-DIRECTION',
    edits: [
      {
        find: '  const most = n - f;\n  return least <= most ? { least, most } : null;',
        replace: '  return { least: Math.max(least, n - f + 1), most: n };',
      },
    ],
  },
  {
    mistake: 'L19-AVAIL-DIRECTION',
    step: 2,
    design: 'formula',
    edits: [
      { find: 'const live = n - f >= quorum;', replace: 'const live = quorum > n - f;' },
      { find: 'if (quorum > n - f) return', replace: 'if (quorum <= n - f) return' },
    ],
  },
  {
    mistake: 'L19-AVAIL-DIRECTION',
    design: 'enumeration',
    edits: [{ find: 'return shared > f && n - f >= quorum;', replace: 'return shared > f && n - f <= quorum;' }],
  },
  {
    mistake: 'L19-AVAIL-DIRECTION',
    edits: [{ find: 'const most = n - f;', replace: 'const most = n;' }],
  },
  {
    mistake: 'L19-AVAIL-DIRECTION',
    edits: [{ find: 'const most = n - f;', replace: 'const most = n - f + 1;' }],
  },
  {
    mistake: 'L19-AVAIL-DIRECTION',
    edits: [
      { find: 'const most = n - f;', replace: 'const most = n;' },
      { find: 'least <= most', replace: 'n > 3 * f' },
    ],
  },

  {
    mistake: 'L19-OVERLAP-ONE',
    edits: [{ find: 'const least = Math.floor((n + f) / 2) + 1;', replace: 'const least = Math.floor(n / 2) + 1;' }],
  },
  {
    mistake: 'L19-OVERLAP-ONE',
    step: 2,
    edits: [{ find: 'if (faulty.length <= f) return', replace: 'if (faulty.length === 0) return' }],
  },
  {
    mistake: 'L19-OVERLAP-ONE',
    design: 'enumeration',
    edits: [
      { find: 'return shared > f && n - f >= quorum;', replace: 'return shared > 0 && n - f >= quorum;' },
      {
        find: 'const second = quorums.find((group) => (first & group & ~faulty) === 0);',
        replace: 'const second = quorums.find((group) => (first & group) === 0);',
      },
    ],
  },
  {
    mistake: 'L19-OVERLAP-ONE',
    design: 'search',
    edits: [{ find: 'while (least + least <= n + f) least++;', replace: 'while (least + least - n < 1) least++;' }],
  },

  {
    mistake: 'L19-ROUNDING',
    edits: [
      { find: 'const least = Math.floor((n + f) / 2) + 1;', replace: 'const least = Math.floor((n + f + 1) / 2);' },
    ],
  },
  {
    mistake: 'L19-ROUNDING',
    design: 'search',
    edits: [
      { find: 'while (least + least <= n + f) least++;', replace: 'while (least + least < n + f) least++;' },
      {
        find: 'filter((id) => first.includes(id)).length <= f);',
        replace: 'filter((id) => first.includes(id)).length < f);',
      },
    ],
  },
  {
    mistake: 'L19-ROUNDING',
    design: 'formula',
    edits: [{ find: 'least: Math.ceil((n + f + 1) / 2)', replace: 'least: Math.round((n + f) / 2)' }],
  },
  {
    mistake: 'L19-ROUNDING',
    step: 2,
    edits: [{ find: 'faulty.length <= f', replace: 'faulty.length < f' }],
  },
  {
    mistake: 'L19-ROUNDING',
    step: 2,
    design: 'formula',
    edits: [{ find: '2 * quorum - n >= f + 1', replace: '2 * quorum - n >= f' }],
  },

  {
    mistake: 'L19-THIRD-TOLERATED',
    edits: [{ find: 'return Math.floor((n - 1) / 3);', replace: 'return Math.floor(n / 3);' }],
  },
  {
    mistake: 'L19-THIRD-TOLERATED',
    edits: [{ find: 'Math.floor((n - 1) / 3)', replace: 'Math.ceil((n - 1) / 3)' }],
  },
  {
    mistake: 'L19-THIRD-TOLERATED',
    edits: [{ find: 'Math.floor((n - 1) / 3)', replace: 'Math.round((n - 1) / 3)' }],
  },
  {
    mistake: 'L19-THIRD-TOLERATED',
    edits: [{ find: 'Math.floor((n - 1) / 3)', replace: 'Math.ceil(n / 3)' }],
  },

  {
    mistake: 'L19-TOO-FEW-FAULTS',
    edits: [{ find: 'Math.floor((n - 1) / 3)', replace: 'Math.floor(n / 3) - 1' }],
  },
  {
    mistake: 'L19-TOO-FEW-FAULTS',
    edits: [{ find: 'Math.floor((n - 1) / 3)', replace: 'Math.max(0, Math.floor((n - 2) / 3))' }],
  },
  {
    mistake: 'L19-TOO-FEW-FAULTS',
    edits: [{ find: 'Math.floor((n - 1) / 3)', replace: 'Math.max(0, Math.floor(n / 3) - 1)' }],
  },

  {
    mistake: 'L19-CRASH-BOUND',
    edits: [{ find: 'Math.floor((n - 1) / 3)', replace: 'Math.floor((n - 1) / 2)' }],
  },

  {
    mistake: 'L19-FRACTION',
    edits: [{ find: 'const least = Math.floor((n + f) / 2) + 1;', replace: 'const least = (n + f + 1) / 2;' }],
  },
  {
    mistake: 'L19-FRACTION',
    edits: [{ find: 'Math.floor((n - 1) / 3)', replace: '(n - 1) / 3' }],
  },
  {
    mistake: 'L19-FRACTION',
    edits: [{ find: 'Math.floor((n + f) / 2) + 1', replace: '(n + f) / 2 + 1' }],
  },

  {
    mistake: 'L19-LEAST-TOO-HIGH',
    edits: [{ find: 'Math.floor((n + f) / 2) + 1', replace: 'Math.ceil((n + f) / 2) + 1' }],
  },
  {
    mistake: 'L19-LEAST-TOO-HIGH',
    edits: [
      { find: 'Math.floor((n + f) / 2) + 1', replace: 'Math.floor((n + f + 1) / 2) + 1' },
      {
        find: 'return least <= most ? { least, most } : null;',
        replace: 'return n > 3 * f ? { least, most } : null;',
      },
    ],
  },
  {
    mistake: 'L19-LEAST-TOO-HIGH',
    edits: [{ find: 'Math.floor((n + f) / 2) + 1', replace: 'Math.floor(n / 2) + f + 1' }],
  },

  {
    mistake: 'L19-TWO-THIRDS',
    edits: [{ find: 'Math.floor((n + f) / 2) + 1', replace: 'Math.floor((2 * n) / 3) + 1' }],
  },

  {
    mistake: 'L19-SINGLE-SIZE',
    edits: [{ find: 'least <= most', replace: 'least < most' }],
  },

  {
    mistake: 'L19-EMPTY-RANGE',
    edits: [{ find: 'return least <= most ? { least, most } : null;', replace: 'return { least, most };' }],
  },
  {
    mistake: 'L19-EMPTY-RANGE',
    edits: [{ find: 'least <= most', replace: 'n >= 3 * f' }],
  },
  {
    mistake: 'L19-EMPTY-RANGE',
    edits: [{ find: 'least <= most', replace: 'n > 2 * f' }],
  },

  {
    mistake: 'L19-MOST-TOO-LOW',
    edits: [{ find: 'const most = n - f;', replace: 'const most = n - f - 1;' }],
  },
  {
    mistake: 'L19-MOST-TOO-LOW',
    step: 2,
    design: 'formula',
    edits: [{ find: 'n - f >= quorum', replace: 'n - f > quorum' }],
  },

  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [
      {
        find: 'const shared = replicas.slice(n - quorum, quorum);',
        replace: "const shared = front.filter((id) => id >= (back[0] ?? ''));",
      },
    ],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    edits: [
      {
        find: 'return { quorums: [first, second], faulty };',
        replace: 'return { quorums: [first, second], faulty: [] };',
      },
    ],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [{ find: 'faulty: shared', replace: 'faulty: replicas.slice(0, f)' }],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [{ find: 'faulty: shared', replace: 'faulty: replicas.slice(-f)' }],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [{ find: 'faulty: shared', replace: 'faulty: shared.slice(1)' }],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [{ find: 'const back = replicas.slice(n - quorum);', replace: 'const back = replicas.slice(quorum);' }],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [
      { find: 'const back = replicas.slice(n - quorum);', replace: 'const back = replicas.slice(n - quorum - 1);' },
    ],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [
      {
        find: 'const back = replicas.slice(n - quorum);',
        replace: 'const back = replicas.slice(quorum - f, 2 * quorum - f);',
      },
      {
        find: 'const shared = replicas.slice(n - quorum, quorum);',
        replace: 'const shared = front.filter((id) => back.includes(id));',
      },
    ],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [
      { find: 'const back = replicas.slice(n - quorum);', replace: 'const back = replicas.slice(1, quorum + 1);' },
    ],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [
      {
        find: 'const shared = replicas.slice(n - quorum, quorum);',
        replace: 'const shared = replicas.slice(0, 2 * quorum - n);',
      },
    ],
  },
  {
    mistake: 'L19-SPLIT-WITNESS',
    design: 'formula',
    edits: [
      {
        find: 'const shared = replicas.slice(n - quorum, quorum);',
        replace: 'const shared = front.slice(-(2 * quorum - n));',
      },
    ],
  },

  {
    mistake: 'L19-SILENT-WITNESS',
    edits: [
      {
        find: 'if (isEveryQuorumBlocked) return silent;',
        replace: 'if (isEveryQuorumBlocked) return replicas.slice(0, f + 1);',
      },
    ],
  },
  {
    mistake: 'L19-SILENT-WITNESS',
    edits: [
      {
        find: 'if (isEveryQuorumBlocked) return silent;',
        replace: 'if (isEveryQuorumBlocked) return replicas.slice(f);',
      },
    ],
  },
  {
    mistake: 'L19-SILENT-WITNESS',
    edits: [
      {
        find: 'if (isEveryQuorumBlocked) return silent;',
        replace: 'if (isEveryQuorumBlocked) return silent.slice(1);',
      },
    ],
  },
  {
    mistake: 'L19-SILENT-WITNESS',
    edits: [{ find: 'if (isEveryQuorumBlocked) return silent;', replace: 'if (isEveryQuorumBlocked) return [];' }],
  },

  {
    mistake: 'L19-VERDICTS-COUPLED',
    edits: [{ find: 'findStall(replicas, quorums, f);', replace: 'split ? null : findStall(replicas, quorums, f);' }],
  },
  {
    mistake: 'L19-VERDICTS-COUPLED',
    edits: [
      {
        find: 'const split = findSplit(quorums, f);',
        replace: 'const split = findStall(replicas, quorums, f) ? null : findSplit(quorums, f);',
      },
    ],
  },
  {
    mistake: 'L19-VERDICTS-COUPLED',
    design: 'formula',
    edits: [
      { find: '2 * quorum - n >= f + 1', replace: 'quorum >= (quorumRange(n, f)?.least ?? Infinity)' },
      { find: 'n - f >= quorum', replace: 'quorum <= (quorumRange(n, f)?.most ?? 0)' },
    ],
  },
  {
    mistake: 'L19-VERDICTS-COUPLED',
    design: 'formula',
    edits: [{ find: '2 * quorum - n >= f + 1', replace: 'quorum >= (quorumRange(n, f)?.least ?? Infinity)' }],
  },
  {
    mistake: 'L19-VERDICTS-COUPLED',
    design: 'formula',
    edits: [{ find: 'n - f >= quorum', replace: 'quorum <= (quorumRange(n, f)?.most ?? 0)' }],
  },
  {
    mistake: 'L19-VERDICTS-COUPLED',
    design: 'formula',
    edits: [{ find: 'n - f >= quorum', replace: 'safe && n - f >= quorum' }],
  },

  {
    mistake: 'L19-NEEDLESS-WITNESS',
    edits: [
      {
        find: 'return { safe: split === null, live: silent === null, split, silent };',
        replace: 'return { safe: split === null, live: silent === null, split, silent: silent ?? [] };',
      },
    ],
  },
  {
    mistake: 'L19-NEEDLESS-WITNESS',
    design: 'formula',
    edits: [
      {
        find: 'safe ? null : { quorums: [front, back], faulty: shared }',
        replace: '{ quorums: [front, back], faulty: shared }',
      },
    ],
  },

  {
    mistake: 'L19-OVERLAP-TOO-STRICT',
    edits: [{ find: 'faulty.length <= f', replace: 'faulty.length <= f + 1' }],
  },

  {
    mistake: 'L19-STALL-IS-SPLIT',
    edits: [{ find: "{ breaks: 'progress', faulty:", replace: "{ breaks: 'agreement', faulty:" }],
  },
  {
    mistake: 'L19-STALL-IS-SPLIT',
    edits: [
      {
        find: 'if (!safe) return splitAttack(replicas.slice(0, f), replicas.slice(f));',
        replace: "if (!safe) return { breaks: 'progress', faulty: replicas.slice(n - f), steps: [] };",
      },
    ],
  },
  {
    mistake: 'L19-STALL-IS-SPLIT',
    design: 'enumeration',
    edits: [
      {
        find: "{ breaks: 'progress', faulty: replicas.filter((id) => id !== 'S1').slice(0, f), steps: [] }",
        replace:
          "{ breaks: 'agreement', faulty: replicas.slice(0, f), steps: replicas.slice(f).map((id, i) => ({ liar: 'S1', says: 'pre-prepare', request: i % 2 === 0 ? 'x' : 'y', to: [id] })) }",
      },
    ],
  },

  {
    mistake: 'L19-CORRECT-PRIMARY',
    edits: [
      {
        find: 'splitAttack(replicas.slice(0, f), replicas.slice(f))',
        replace: 'splitAttack(replicas.slice(n - f), replicas.slice(0, n - f))',
      },
    ],
  },
  {
    mistake: 'L19-CORRECT-PRIMARY',
    edits: [
      {
        find: 'splitAttack(replicas.slice(0, f), replicas.slice(f))',
        replace: 'splitAttack(replicas.slice(n - f), replicas.slice(0, n - f))',
      },
      { find: '{ liar: primary, says', replace: "{ liar: 'S1', says" },
    ],
  },

  {
    mistake: 'L19-MISSING-VOTE',
    edits: [{ find: '...backups.map(', replace: '...backups.slice(0, 1).map(' }],
  },
  {
    mistake: 'L19-MISSING-VOTE',
    edits: [
      {
        find: "...faulty.map((liar): AttackStep => ({ liar, says: 'commit'",
        replace: "...backups.map((liar): AttackStep => ({ liar, says: 'commit'",
      },
    ],
  },
  {
    mistake: 'L19-MISSING-VOTE',
    edits: [{ find: "...backups.map((liar): AttackStep => ({ liar, says: 'prepare', request, to })),", replace: '' }],
  },

  {
    mistake: 'L19-UNEVEN-GROUPS',
    edits: [
      { find: 'Math.ceil(correct.length / 2)', replace: 'Math.min(Math.ceil(correct.length / 2), faulty.length + 1)' },
    ],
  },
  {
    mistake: 'L19-UNEVEN-GROUPS',
    edits: [{ find: 'Math.ceil(correct.length / 2)', replace: '1' }],
  },
  {
    mistake: 'L19-UNEVEN-GROUPS',
    edits: [{ find: "stepsFor('x', correct.slice(0, half))", replace: "stepsFor('x', correct)" }],
  },

  {
    mistake: 'L19-SILENT-PRIMARY',
    edits: [{ find: 'replicas.slice(n - f)', replace: 'replicas.slice(0, f)' }],
  },

  {
    mistake: 'L19-ATTACK-CHOICE',
    edits: [
      {
        find: 'const { safe, live } = verify(n, f, quorum);',
        replace: 'if (n > 3 * f) return null;\n  const { safe, live } = verify(n, f, quorum);',
      },
    ],
  },
  {
    mistake: 'L19-ATTACK-CHOICE',
    edits: [{ find: 'return live ? null :', replace: 'return safe ? null :' }],
  },
  {
    mistake: 'L19-ATTACK-CHOICE',
    edits: [{ find: 'return live ? null :', replace: 'return quorum < n - f ? null :' }],
  },

  {
    mistake: 'L19-UNQUALIFIED',
    edits: [
      {
        find: 'export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {\n  return !(isSynchronous && isSigned);',
        replace: 'export function needsThirds(_model: SystemModel): boolean {\n  return true;',
      },
    ],
  },

  {
    mistake: 'L19-SIGNED-SUFFICES',
    design: 'formula',
    edits: [{ find: 'return !model.isSynchronous || !model.isSigned;', replace: 'return !model.isSigned;' }],
  },
  {
    mistake: 'L19-SIGNED-SUFFICES',
    edits: [{ find: 'return !(isSynchronous && isSigned);', replace: 'return !isSigned;' }],
  },

  {
    mistake: 'L19-SYNCHRONY-SUFFICES',
    edits: [{ find: 'return !(isSynchronous && isSigned);', replace: 'return !isSynchronous;' }],
  },

  {
    mistake: 'L19-EITHER-SUFFICES',
    edits: [{ find: 'return !(isSynchronous && isSigned);', replace: 'return !isSynchronous && !isSigned;' }],
  },

  {
    mistake: 'L19-INVERTED',
    edits: [{ find: 'return !(isSynchronous && isSigned);', replace: 'return isSynchronous && isSigned;' }],
  },

  // Bugs that match no named mistake.
  {
    about: 'lifts the bound for signed messages without synchrony, instead of with it',
    design: 'search',
    edits: [{ find: 'return isSynchronous ? !isSigned : true;', replace: 'return isSynchronous || !isSigned;' }],
  },
  {
    about: "finds the correct replicas by comparing names as strings with the last faulty replica's",
    step: 3,
    edits: [
      {
        find: 'splitAttack(replicas.slice(0, f), replicas.slice(f))',
        replace: 'splitAttack(replicas.slice(0, f), f < 9 ? replicas.filter((id) => id > `S${f}`) : replicas.slice(f))',
      },
    ],
  },
];
