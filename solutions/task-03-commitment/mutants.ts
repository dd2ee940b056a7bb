import type { Mutants } from '#mistake';

const majority = 'const majority = Math.floor(voters.length / 2) + 1;';
const indices = 'voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)))';
const commitRule = `if (quorumIndex <= commitIndex) return commitIndex;
  if (termAt(quorumIndex) !== currentTerm) return commitIndex;
  return quorumIndex;`;
const sort = 'indices.sort((a, b) => b - a);';
const pick = 'return indices[majority - 1] ?? 0;';
const quorumIndex = 'const quorumIndex = quorumMatch(view);';
const termCheck = 'termAt(quorumIndex) !== currentTerm';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L3-OLD-TERM',
    puzzle: {
      name: 'figure-8',
      wrong: 'The leader commits an entry from an earlier term as soon as a majority stores it.',
      goal: 'Commit an entry from an earlier term, then elect a leader that is missing it.',
      breaks: 'LC',
      fix: 'Count copies only for an entry of the current term, which commits the earlier entries with it.',
      level: 2,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver', among: ['S1', 'S2'] },
        { do: 'ask', node: 'S1' },
        { do: 'deliver', among: ['S1'] },
        { do: 'fire', node: 'S2', timer: 'election' },
        { do: 'deliver', among: ['S2', 'S3'] },
        { do: 'ask', node: 'S2' },
        { do: 'deliver', among: ['S2'] },
      ],
    },
    edits: [{ find: 'if (termAt(quorumIndex) !== currentTerm) return commitIndex;', replace: '' }],
  },
  {
    mistake: 'L3-OLD-TERM',
    design: 'descending-scan',
    edits: [{ find: 'view.termAt(index) === view.currentTerm && ', replace: '' }],
  },
  {
    mistake: 'L3-SORT-LEX',
    edits: [{ find: 'indices.sort((a, b) => b - a);', replace: 'indices.sort().reverse();' }],
  },
  {
    mistake: 'L3-HALF',
    edits: [{ find: majority, replace: 'const majority = Math.ceil(voters.length / 2);' }],
  },
  {
    mistake: 'L3-HALF',
    design: 'descending-scan',
    edits: [{ find: '2 * count > view.voters.length', replace: '2 * count >= view.voters.length' }],
  },
  {
    mistake: 'L3-SELF',
    puzzle: {
      name: 'half-is-enough',
      wrong: 'The leader commits an entry when the number of copies is one short of a majority.',
      goal: 'Elect a leader that is missing a committed entry.',
      breaks: 'LC',
      fix: 'Require copies on more than half of the servers, so that every election involves one of them.',
      level: 1,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [{ find: majority, replace: 'const majority = Math.floor(voters.length / 2);' }],
  },
  {
    mistake: 'L3-BREAK-EARLY',
    edits: [
      {
        find: commitRule,
        replace: `let committed = commitIndex;
  while (committed < quorumIndex) {
    if (termAt(committed + 1) !== currentTerm) break;
    committed++;
  }
  return committed;`,
      },
    ],
  },
  {
    mistake: 'L3-BREAK-EARLY',
    design: 'ascending-scan',
    edits: [
      {
        find: 'if (view.termAt(index) === view.currentTerm) committed = index;',
        replace: 'if (view.termAt(index) !== view.currentTerm) break;\n    committed = index;',
      },
    ],
  },
  {
    mistake: 'L3-SELF-VOLATILE',
    step: 2,
    puzzle: {
      name: 'unwritten-copy',
      wrong: 'The leader counts its own copy of an entry before that copy is on disk.',
      goal: 'Make the leader commit an entry that is not on a majority of disks.',
      breaks: 'MAJORITY',
      fix: "Count the leader's copy only after its disk write has finished.",
      level: 2,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: 'const quorumIndex = quorumMatch(view);',
        replace: `let last = 0;
  while (termAt(last + 1) !== undefined) last++;
  const quorumIndex = quorumMatch({ ...view, lastDurableSelf: last });`,
      },
    ],
    checkpointEdits: [
      {
        find: 'const quorumIndex = quorumMatch(view);',
        replace: `let last = 0;
  while (view.termAt(last + 1) !== undefined) last++;
  const quorumIndex = quorumMatch({ ...view, lastDurableSelf: last });`,
      },
    ],
  },
  {
    mistake: 'L3-SELF-VOLATILE',
    edits: [
      { find: 'self ? lastDurableSelf', replace: 'self ? Math.max(lastDurableSelf, ...Object.values(matchIndex))' },
    ],
  },
  {
    mistake: 'G-ALIAS',
    step: 1,
    edits: [
      {
        find: indices,
        replace:
          '(Object.assign(matchIndex, { [self]: lastDurableSelf }), voters.map((voter) => matchIndex[voter] ?? 0))',
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 2,
    edits: [
      {
        find: 'export function nextCommitIndex(',
        replace: 'let highest = 0;\n\nexport function nextCommitIndex(',
      },
      {
        find: 'const quorumIndex = quorumMatch(view);',
        replace: 'const quorumIndex = (highest = Math.max(highest, quorumMatch(view)));',
      },
    ],
  },
  {
    mistake: 'G-NONDET',
    step: 1,
    edits: [
      { find: 'indices.sort((a, b) => b - a);', replace: 'indices.sort((a, b) => b - a || Math.random() - 0.5);' },
    ],
  },
  {
    mistake: 'L3-OLD-TERM',
    design: 'ascending-scan',
    edits: [
      {
        find: `  let committed = view.commitIndex;
  for (let index = view.commitIndex + 1; index <= quorumIndex; index++) {
    if (view.termAt(index) === view.currentTerm) committed = index;
  }
  return committed;`,
        replace: '  return quorumIndex > view.commitIndex ? quorumIndex : view.commitIndex;',
      },
    ],
  },
  {
    mistake: 'L3-OLD-TERM',
    design: 'followers-alone',
    edits: [
      {
        find: '(count, index) => count >= majority && view.termAt(index) === view.currentTerm',
        replace: '(count) => count >= majority',
      },
    ],
  },
  {
    mistake: 'L3-OLD-TERM',
    edits: [
      {
        find: 'termAt(quorumIndex) !== currentTerm',
        replace: '(termAt(quorumIndex) ?? 0) > currentTerm',
      },
    ],
  },
  {
    mistake: 'L3-SORT-LEX',
    design: 'ascending-scan',
    edits: [
      {
        find: `  const indices = [...lastIndexByVoter(view).values()];
  let index = 0;
  while (indices.filter((lastIndex) => lastIndex > index).length > view.voters.length / 2) index++;
  return index;`,
        replace: `  const indices = [...lastIndexByVoter(view).values()].sort();
  return indices[Math.ceil(indices.length / 2) - 1] ?? 0;`,
      },
    ],
  },
  {
    mistake: 'L3-SORT-LEX',
    design: 'followers-alone',
    edits: [
      {
        find: `  const majority = (view.voters.length >> 1) + 1;
  return Math.max(0, copiesByIndex(view).findLastIndex((count) => count >= majority));`,
        replace: `  const indices = view.voters.map((voter) => (voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0)));
  return indices.sort((a, b) => (\`\${a}\` < \`\${b}\` ? 1 : -1))[view.voters.length >> 1] ?? 0;`,
      },
    ],
  },
  {
    mistake: 'L3-HALF',
    design: 'ascending-scan',
    edits: [
      {
        find: 'while (indices.filter((lastIndex) => lastIndex > index).length > view.voters.length / 2) index++;',
        replace: 'while (2 * indices.filter((lastIndex) => lastIndex > index).length >= view.voters.length) index++;',
      },
    ],
  },
  {
    mistake: 'L3-HALF',
    design: 'followers-alone',
    edits: [
      {
        find: `  const majority = (view.voters.length >> 1) + 1;
  return Math.max(0,`,
        replace: `  const majority = (view.voters.length + 1) >> 1;
  return Math.max(0,`,
      },
    ],
  },
  {
    mistake: 'L3-SELF',
    design: 'descending-scan',
    edits: [
      {
        find: '  return view.voters.filter(',
        replace: '  return 1 + view.voters.filter(',
      },
    ],
  },
  {
    mistake: 'L3-SELF',
    design: 'followers-alone',
    edits: [
      {
        find: 'counts[index] = (counts[index] ?? 0) + 1;',
        replace: 'counts[index] = (counts[index] ?? 1) + 1;',
      },
    ],
  },
  {
    mistake: 'L3-SELF',
    edits: [
      {
        find: indices,
        replace:
          '[lastDurableSelf, ...voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)))]',
      },
    ],
  },
  {
    mistake: 'L3-BREAK-EARLY',
    edits: [
      {
        find: commitRule,
        replace: `for (let index = commitIndex + 1; index <= quorumIndex; index++) {
    if (termAt(index) !== currentTerm) return index - 1;
  }
  return Math.max(quorumIndex, commitIndex);`,
      },
    ],
  },
  {
    mistake: 'L3-BREAK-EARLY',
    design: 'followers-alone',
    edits: [
      {
        find: '  return Math.max(view.commitIndex, n);',
        replace: `  if (view.termAt(view.commitIndex + 1) !== view.currentTerm) return view.commitIndex;
  return Math.max(view.commitIndex, n);`,
      },
    ],
  },
  {
    mistake: 'L3-SELF-VOLATILE',
    design: 'descending-scan',
    edits: [
      {
        find: 'voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0)) >= index',
        replace: 'voter === view.self ? index : (view.matchIndex[voter] ?? 0)) >= index',
      },
    ],
  },
  {
    mistake: 'L3-SELF-VOLATILE',
    design: 'followers-alone',
    edits: [
      {
        find: `voter === view.self ? view.lastDurableSelf : (view.matchIndex[voter] ?? 0);
    for`,
        replace: `voter === view.self ? Math.max(view.lastDurableSelf, ...Object.values(view.matchIndex)) : (view.matchIndex[voter] ?? 0);
    for`,
      },
    ],
  },
  {
    mistake: 'L3-SELF-VOLATILE',
    edits: [
      { find: indices, replace: 'voters.map((voter) => (voter === self ? Infinity : (matchIndex[voter] ?? 0)))' },
      { find: pick, replace: 'return voters.length === 1 ? lastDurableSelf : (indices[majority - 1] ?? 0);' },
    ],
  },
  {
    mistake: 'L3-SELF-VOLATILE',
    edits: [
      { find: indices, replace: 'Object.values(matchIndex)' },
      { find: pick, replace: 'return indices[majority - 2] ?? 0;' },
    ],
  },
  {
    mistake: 'G-ALIAS',
    step: 1,
    design: 'descending-scan',
    second: true,
    edits: [
      {
        find: `export function quorumMatch(view: QuorumView): Index {
`,
        replace: `export function quorumMatch(view: QuorumView): Index {
  (view.voters as string[]).sort();
`,
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    design: 'followers-alone',
    second: true,
    edits: [
      {
        find: 'function copiesByIndex(',
        replace: `const seen: Record<string, number> = {};

function copiesByIndex(`,
      },
      {
        find: `(view.matchIndex[voter] ?? 0);
    for`,
        replace: `(seen[voter] = Math.max(seen[voter] ?? 0, view.matchIndex[voter] ?? 0));
    for`,
      },
    ],
  },
  {
    mistake: 'G-NONDET',
    step: 2,
    design: 'ascending-scan',
    second: true,
    edits: [
      {
        find: '  const quorumIndex = quorumMatch(view);',
        replace: `  if (performance.now() < 0) return view.commitIndex;
  const quorumIndex = quorumMatch(view);`,
      },
    ],
  },
  {
    mistake: 'L3-BACKWARDS',
    edits: [
      {
        find: 'if (quorumIndex <= commitIndex) return commitIndex;',
        replace: '',
      },
    ],
  },
  {
    mistake: 'L3-BACKWARDS',
    design: 'followers-alone',
    edits: [{ find: 'return Math.max(view.commitIndex, n);', replace: 'return n > 0 ? n : view.commitIndex;' }],
  },
  {
    mistake: 'L3-LEADER-FIRST',
    edits: [
      {
        find: 'return indices[majority - 1] ?? 0;',
        replace: 'return Math.min(indices[majority - 1] ?? 0, lastDurableSelf);',
      },
    ],
  },
  {
    mistake: 'L3-LEADER-FIRST',
    design: 'descending-scan',
    edits: [
      {
        find: 'return Math.max(view.lastDurableSelf, ...Object.values(view.matchIndex));',
        replace: 'return view.lastDurableSelf;',
      },
    ],
  },
  {
    mistake: 'L3-LEADER-FIRST',
    edits: [
      {
        find: pick,
        replace:
          'return voters.length === 1 ? lastDurableSelf : Math.min(Object.values(matchIndex).sort((a, b) => b - a)[majority - 2] ?? 0, lastDurableSelf);',
      },
    ],
  },
  {
    mistake: 'L3-LEADER-FIRST',
    step: 2,
    edits: [{ find: quorumIndex, replace: 'const quorumIndex = Math.min(quorumMatch(view), view.lastDurableSelf);' }],
  },
  {
    mistake: 'L3-SORT-LEX',
    edits: [
      {
        find: `  indices.sort((a, b) => b - a);
  const majority = Math.floor(voters.length / 2) + 1;
  return indices[majority - 1] ?? 0;`,
        replace: `  indices.sort();
  return indices[Math.floor((indices.length - 1) / 2)] ?? 0;`,
      },
    ],
  },
  {
    mistake: 'L3-SORT-LEX',
    edits: [{ find: sort, replace: 'indices.sort();' }],
  },
  {
    mistake: 'L3-OLD-TERM',
    edits: [
      {
        find: 'termAt(quorumIndex) !== currentTerm',
        replace: 'termAt(quorumIndex) !== currentTerm && termAt(quorumIndex) !== termAt(commitIndex)',
      },
    ],
  },
  {
    mistake: 'L3-OLD-TERM',
    edits: [{ find: termCheck, replace: '(termAt(quorumIndex) ?? 0) < currentTerm - 1' }],
  },
  {
    about: 'stores indices in 16 bits',
    step: 1,
    edits: [
      { find: 'return indices[majority - 1] ?? 0;', replace: 'return Uint16Array.from(indices)[majority - 1] ?? 0;' },
    ],
  },
  {
    about: 'commits only if the last entry on its own disk is from the current term',
    step: 3,
    edits: [
      {
        find: '  const quorumIndex = quorumMatch(view);',
        replace:
          '  if (termAt(view.lastDurableSelf) !== currentTerm) return commitIndex;\n  const quorumIndex = quorumMatch(view);',
      },
    ],
  },
  {
    about: 'advances commitIndex by at most 64 entries per call',
    step: 2,
    edits: [
      {
        find: '  const quorumIndex = quorumMatch(view);',
        replace: '  const quorumIndex = Math.min(quorumMatch(view), commitIndex + 64);',
      },
    ],
  },
  {
    about: 'confuses S10 with S1',
    step: 1,
    edits: [{ find: 'voter === self', replace: 'voter.startsWith(self)' }],
  },
  {
    about: 'caps the majority at five servers',
    step: 1,
    edits: [{ find: 'Math.floor(voters.length / 2) + 1', replace: 'Math.min(5, Math.floor(voters.length / 2) + 1)' }],
  },
  {
    about: "compares the majority's index and commitIndex as text",
    step: 2,
    edits: [{ find: 'quorumIndex <= commitIndex', replace: 'String(quorumIndex) <= String(commitIndex)' }],
  },
  {
    mistake: 'L3-ASCENDING',
    edits: [{ find: sort, replace: 'indices.sort((a, b) => a - b);' }],
  },
  {
    mistake: 'L3-TOO-FAR',
    edits: [{ find: pick, replace: 'return indices[majority] ?? 0;' }],
  },
  {
    mistake: 'L3-TOO-FAR',
    edits: [{ find: pick, replace: 'return indices[majority] ?? indices.at(-1) ?? 0;' }],
  },
  {
    mistake: 'L3-ROUNDS-UP',
    edits: [{ find: majority, replace: 'const majority = Math.ceil(voters.length / 2) + 1;' }],
  },
  {
    mistake: 'L3-FRACTION',
    edits: [{ find: majority, replace: 'const majority = voters.length / 2 + 1;' }],
  },
  {
    mistake: 'L3-TWICE',
    edits: [
      {
        find: indices,
        replace:
          '[lastDurableSelf, ...voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0)))]',
      },
      { find: majority, replace: 'const majority = Math.floor(indices.length / 2) + 1;' },
    ],
  },
  {
    mistake: 'L3-NO-LEADER',
    edits: [{ find: indices, replace: 'voters.map((voter) => matchIndex[voter] ?? 0)' }],
  },
  {
    mistake: 'L3-NO-LEADER',
    design: 'ascending-scan',
    edits: [
      {
        find: `  if (view.voters.includes(view.self)) byVoter.set(view.self, view.lastDurableSelf);
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L3-NO-LEADER',
    edits: [
      { find: indices, replace: 'Object.values(matchIndex)' },
      { find: majority, replace: 'const majority = Math.floor(indices.length / 2) + 1;' },
    ],
  },
  {
    mistake: 'L3-FOLLOWERS-TRIED',
    edits: [
      {
        find: pick,
        replace:
          'return Math.max(0, ...Object.values(matchIndex).filter((index) => index <= (indices[majority - 1] ?? 0)));',
      },
    ],
  },
  {
    mistake: 'L3-EXACT-INDEX',
    edits: [
      {
        find: pick,
        replace: 'return indices.find((index) => indices.filter((other) => other === index).length >= majority) ?? 0;',
      },
    ],
  },
  ...[
    'return Math.max(0, (indices[majority - 1] ?? 0) - 1);',
    'return (indices[majority - 1] ?? 0) - 1;',
    'return indices.find((index) => indices.filter((other) => other > index).length >= majority) ?? 0;',
  ].map((replace) => ({
    mistake: 'L3-LAST-NOT-COUNTED',
    edits: [{ find: pick, replace }],
  })),
  {
    mistake: 'L3-PAST-MAJORITY',
    edits: [{ find: pick, replace: 'return (indices[majority - 1] ?? 0) + 1;' }],
  },
  {
    mistake: 'L3-FIXED-MAJORITY',
    edits: [{ find: majority, replace: 'const majority = 3;' }],
  },
  {
    mistake: 'L3-FIXED-MAJORITY',
    edits: [{ find: majority, replace: 'const majority = 2;' }],
  },
  {
    mistake: 'L3-FIRST-VOTER',
    edits: [
      {
        find: 'voters.map((voter) => (voter === self ?',
        replace: 'voters.map((voter) => (voter === (voters[0] ?? self) ?',
      },
    ],
  },
  {
    mistake: 'L3-UNSORTED',
    edits: [{ find: sort, replace: '' }],
  },
  {
    mistake: 'L3-ALL-SERVERS',
    edits: [{ find: pick, replace: 'return Math.min(...indices);' }],
  },
  {
    mistake: 'L3-ANY-SERVER',
    edits: [{ find: pick, replace: 'return Math.max(...indices);' }],
  },
  {
    mistake: 'L3-SKIPS-EMPTY',
    edits: [
      {
        find: indices,
        replace: 'voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0))).filter(Boolean)',
      },
      { find: majority, replace: 'const majority = Math.floor(indices.length / 2) + 1;' },
    ],
  },
  {
    mistake: 'L3-DISTINCT',
    edits: [
      {
        find: indices,
        replace: '[...new Set(voters.map((voter) => (voter === self ? lastDurableSelf : (matchIndex[voter] ?? 0))))]',
      },
    ],
  },
  {
    mistake: 'L3-ONE-PER-CALL',
    edits: [{ find: quorumIndex, replace: 'const quorumIndex = Math.min(quorumMatch(view), commitIndex + 1);' }],
  },
  {
    mistake: 'L3-SHIFTED',
    edits: [{ find: quorumIndex, replace: 'const quorumIndex = quorumMatch(view) - 1;' }],
  },
  {
    mistake: 'L3-SHIFTED',
    edits: [{ find: quorumIndex, replace: 'const quorumIndex = quorumMatch(view) + 1;' }],
  },
  {
    mistake: 'L3-SHIFTED',
    edits: [
      {
        find: quorumIndex,
        replace: 'const quorumIndex = quorumMatch(view) + (view.termAt(quorumMatch(view) + 1) === undefined ? 0 : 1);',
      },
    ],
  },
  ...[
    'const quorumIndex = Math.max(0, ...Object.values(view.matchIndex));',
    'const quorumIndex = Math.max(view.lastDurableSelf, ...Object.values(view.matchIndex));',
    'const quorumIndex = view.lastDurableSelf;',
  ].map((replace) => ({
    mistake: 'L3-NO-QUORUM',
    edits: [{ find: quorumIndex, replace }],
  })),
  {
    mistake: 'L3-RECOUNT',
    edits: [{ find: quorumIndex, replace: 'const quorumIndex = quorumMatch({ ...view, lastDurableSelf: 0 });' }],
  },
  {
    mistake: 'L3-NEVER-RISES',
    edits: [
      {
        find: 'if (quorumIndex <= commitIndex) return commitIndex;',
        replace: 'if (quorumIndex >= commitIndex) return commitIndex;',
      },
    ],
  },
  {
    mistake: 'L3-RETURNS-ZERO',
    edits: [
      {
        find: 'if (quorumIndex <= commitIndex) return commitIndex;',
        replace: 'if (quorumIndex <= commitIndex) return 0;',
      },
    ],
  },
  {
    mistake: 'L3-RETURNS-ZERO',
    edits: [
      {
        find: 'if (quorumIndex <= commitIndex) return commitIndex;',
        replace: 'if (quorumIndex < commitIndex) return 0;',
      },
    ],
  },
  {
    mistake: 'L3-RETURNS-ZERO',
    step: 3,
    edits: [
      {
        find: 'if (termAt(quorumIndex) !== currentTerm) return commitIndex;',
        replace: 'if (termAt(quorumIndex) !== currentTerm) return 0;',
      },
    ],
  },
  {
    mistake: 'L3-SKIPS-NEXT',
    edits: [{ find: 'quorumIndex <= commitIndex', replace: 'quorumIndex <= commitIndex + 1' }],
  },
  {
    mistake: 'L3-LAST-TERM',
    edits: [{ find: termCheck, replace: 'termAt(view.lastDurableSelf) !== currentTerm' }],
  },
  {
    mistake: 'L3-LAST-TERM',
    edits: [
      {
        find: quorumIndex,
        replace: `let last = 0;
  while (termAt(last + 1) !== undefined) last++;
  const quorumIndex = quorumMatch(view);`,
      },
      { find: termCheck, replace: 'termAt(last) !== currentTerm' },
    ],
  },
  {
    mistake: 'L3-COMMITTED-TERM',
    edits: [{ find: termCheck, replace: 'termAt(commitIndex) !== currentTerm' }],
    checkpointEdits: [
      {
        find: 'return quorumIndex;',
        replace: 'return view.termAt(commitIndex) === view.currentTerm ? quorumIndex : commitIndex;',
      },
    ],
  },
  {
    mistake: 'L3-TERM-INDEX',
    edits: [{ find: termCheck, replace: 'termAt(quorumIndex - 1) !== currentTerm' }],
  },
  {
    mistake: 'L3-TERM-INDEX',
    edits: [{ find: termCheck, replace: 'termAt(quorumIndex + 1) !== currentTerm' }],
    checkpointEdits: [
      {
        find: 'return quorumIndex;',
        replace: 'return view.termAt(quorumIndex + 1) === view.currentTerm ? quorumIndex : commitIndex;',
      },
    ],
  },
  {
    mistake: 'L3-TERM-NEVER',
    edits: [{ find: termCheck, replace: '(termAt(quorumIndex) ?? 0) <= currentTerm' }],
    checkpointEdits: [
      {
        find: 'return quorumIndex;',
        replace: 'return (view.termAt(quorumIndex) ?? 0) > view.currentTerm ? quorumIndex : commitIndex;',
      },
    ],
  },
  {
    mistake: 'L3-SPECIAL-CASE',
    edits: [
      {
        find: '  const quorumIndex = quorumMatch(view);',
        replace:
          '  if (view.voters.length === 1) return view.lastDurableSelf;\n  const quorumIndex = quorumMatch(view);',
      },
    ],
  },
  {
    mistake: 'L3-SPECIAL-CASE',
    edits: [
      {
        find: 'termAt(quorumIndex) !== currentTerm',
        replace:
          'termAt(quorumIndex) !== currentTerm && view.voters.some((id) => (id === view.self ? view.lastDurableSelf : (view.matchIndex[id] ?? 0)) < quorumIndex)',
      },
    ],
  },
  {
    mistake: 'L3-NEWEST-TERM',
    edits: [{ find: termCheck, replace: 'termAt(quorumIndex) !== termAt(view.lastDurableSelf)' }],
  },
  {
    mistake: 'L3-NEWEST-TERM',
    edits: [
      {
        find: quorumIndex,
        replace: `let last = 0;
  while (termAt(last + 1) !== undefined) last++;
  const quorumIndex = quorumMatch(view);`,
      },
      { find: termCheck, replace: 'termAt(quorumIndex) !== termAt(last)' },
    ],
  },
];
