import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Project, type Node, type SourceFile, type Type } from 'ts-morph';
import { describe, expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';

/** For each shipped task, the type in `#harness` that its contract's `Exports` must match. */
const RELEASED_TYPES: Record<string, string> = {
  'task-01-log-replication': 'LeaderPart',
  'task-02-log-matching': 'FollowerPart',
  'task-03-commitment': 'CommitmentPart',
  'task-04-state-machine': 'MachinePart',
  'task-05-election-restriction': 'ElectionPart',
  'task-06-live-commitment': 'LivePart',
  'task-07-apply-channel': 'ApplyChannelPart',
  'task-08-no-op': 'NoOpPart',
  'task-09-snapshots': 'SnapshotPart',
  'task-10-linearizable-kv': 'KvPart',
  'task-11-paxos-prepare': 'PreparePart',
  'task-12-paxos-accept': 'AcceptPart',
  'task-13-paxos-safety': 'SafetyPart',
  'task-14-multi-paxos': 'ReplicaPart',
  'task-15-raft-vs-multi-paxos': 'ComparisonPart',
  'task-16-byzantine-faults': 'FaultsPart',
  'task-17-pbft': 'PbftPart',
  'task-18-equivocation': 'EvidencePart',
  'task-19-fault-threshold': 'ThresholdPart',
  'task-20-tendermint': 'TendermintPart',
  'lock-service': 'LockServicePart',
  'membership': 'MembershipPart',
  'view-change': 'ViewChangePart',
  'viewstamped': 'VrPart',
};

/** Each case edits task 9's contract: the text to replace, its replacement, and the expected problem. */
const DRIFTS = [
  ['trim(state: RaftState', 'trim(state: RaftState & { x: 1 }', 'Exports.trim parameter 1 has another type'],
  ['peer: NodeId, ctx: RaftContext', 'peer: NodeId', 'Exports.makeInstallSnapshot has other parameters'],
  ['peer: NodeId', 'peer: any', 'Exports.makeInstallSnapshot parameter 2 has another type'],
  ['RaftContext): void;', 'RaftContext): void | Promise<void>;', 'Exports.restore result has another type'],
  ['index: Index): void', 'index: 1): void', 'Exports.log.truncateFrom parameter 2 has another type'],
  ['compact(', 'compact?(', 'Exports has other members'],
  ['compact(', 'onTimer?(): void; compact(', 'Exports has other members'],
  ['raft/log.ts', 'raft/state.ts', 'LogAccess is not declared in grader/protocols/raft/state.ts'],
  ['// Declared in grader/protocols/raft/log.ts', '', 'LogAccess has no "Declared in" comment'],
  ['termAt(', 'termOf(', 'Exports lacks log.termAt'],
] as const;

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);
const read = (path: string) => readFileSync(join(root, path), 'utf8');

// Add all files before the first check, because adding a file makes the compiler start again.
const project = new Project({ tsConfigFilePath: join(root, 'tsconfig.json'), skipAddingFilesFromTsConfig: true });
const inMemory = (name: string, text: string) => project.createSourceFile(join(root, 'tasks', `${name}.ts`), text);
const harness = project.addSourceFileAtPath(join(root, 'grader/api/harness.ts'));
const contracts = tasks.map((task) => ({
  ...task,
  file: project.addSourceFileAtPath(join(task.folder, 'contract.ts')),
}));
const template = inMemory('template', read('templates/new-task/task/contract.ts.hbs'));
const aliased = inMemory(
  'aliased',
  "import type { SnapshotPart } from '#harness';\nexport type { Index } from '#harness';\nexport type Exports = SnapshotPart;",
);
const drifted = DRIFTS.map(([from, to, problem], i) => ({
  problem,
  file: inMemory(`drifted-${i}`, read('tasks/task-09-snapshots/contract.ts').replace(from, to)),
}));
project.resolveSourceFileDependencies();

function declarationOf(file: SourceFile, name: string): Node {
  const [declaration] = file.getExportedDeclarations().get(name) ?? [];
  if (!declaration) throw new Error(`${file.getFilePath()} does not export ${name}`);
  return declaration;
}

function memberOf(type: Type | undefined, name: string) {
  return type?.getProperty(name)?.getTypeAtLocation(harness).getNonNullableType();
}

function compareTypes(path: string, actual: Type, expected: Type) {
  const isSame = actual.isAssignableTo(expected) && expected.isAssignableTo(actual);
  return isSame && actual.isAny() === expected.isAny() ? [] : [`${path} has another type`];
}

/** Compares each parameter separately, because TypeScript accepts a method with fewer or narrower parameters. */
function compareMembers(path: string, actual: Type, expected: Type): string[] {
  const [actualCall] = actual.getCallSignatures();
  const [expectedCall] = expected.getCallSignatures();
  if (actualCall && expectedCall) {
    const expectedParameters = expectedCall.getParameters().map((one) => one.getTypeAtLocation(harness));
    if (actualCall.getParameters().length !== expectedParameters.length) return [`${path} has other parameters`];
    return [
      ...actualCall
        .getParameters()
        .flatMap((one, i) =>
          compareTypes(`${path} parameter ${i + 1}`, one.getTypeAtLocation(harness), expectedParameters[i] as Type),
        ),
      ...compareTypes(`${path} result`, actualCall.getReturnType(), expectedCall.getReturnType()),
    ];
  }
  const namesIn = (type: Type) => type.getProperties().map((one) => one.getName() + (one.isOptional() ? '?' : ''));
  if (namesIn(actual).sort().join() !== namesIn(expected).sort().join()) return [`${path} has other members`];
  return [
    ...expected.getProperties().flatMap((one) => {
      const name = one.getName();
      return compareMembers(`${path}.${name}`, memberOf(actual, name) as Type, memberOf(expected, name) as Type);
    }),
    ...compareTypes(path, actual, expected),
  ];
}

/** Checks that each "Declared in" comment names the declaring file. Skips contracts that have no such comments. */
function findWrongOrigins(file: SourceFile) {
  if (!file.getFullText().includes('// Declared in ')) return [];
  return file.getExportDeclarations().flatMap((group) => {
    const path = /^\/\/ Declared in (\S+)$/m.exec(group.getFullText())?.[1];
    return group.getNamedExports().flatMap((specifier) => {
      const name = specifier.getName();
      if (path === undefined) return [`${name} has no "Declared in" comment`];
      const isThere = declarationOf(file, name).getSourceFile() === project.getSourceFile(join(root, path));
      return isThere ? [] : [`${name} is not declared in ${path}`];
    });
  });
}

function findProblems(file: SourceFile, exportNames: readonly string[], releasedType?: string) {
  const exports = declarationOf(file, 'Exports').getType();
  return [
    ...(releasedType ? compareMembers('Exports', exports, declarationOf(harness, releasedType).getType()) : []),
    ...findWrongOrigins(file),
    ...exportNames.filter((name) => !name.split('.').reduce(memberOf, exports)).map((name) => `Exports lacks ${name}`),
  ];
}

test.each(contracts)('the contract of $id matches #harness and task.json', ({ id, file, manifest }) => {
  expect(findProblems(file, manifest.exports, RELEASED_TYPES[id])).toEqual([]);
});

test('every released type belongs to a task', () => {
  expect(tasks.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(RELEASED_TYPES)));
});

test("a new task's contract names the right files", () => {
  expect(findProblems(template, ['majority'])).toEqual([]);
});

describe('the check of contracts', () => {
  test('accepts a contract whose Exports is an alias of the part', () => {
    expect(findProblems(aliased, ['log.termAt'], 'SnapshotPart')).toEqual([]);
  });

  test.each(drifted)('reports $problem', ({ file, problem }) => {
    expect(findProblems(file, ['log.termAt'], 'SnapshotPart')).toContain(problem);
  });
});
