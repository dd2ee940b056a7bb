import type { TaskManifest } from '../../grading/results/model.ts';
import { formatList } from '../../base/text/grammar.ts';
import { UsageError } from '../../base/usage-error.ts';
import { taskFolder, taskSubpath } from '../../grading/workbook/task-folders.ts';
import { isElective, taskNumber } from '../../grading/workbook/task-names.ts';
import {
  parseContract,
  type ContractFunction,
  type ContractMember,
  type ContractObject,
  type ContractType,
} from './parse-contract.ts';
import { docComment, importLines, lineComment, signatureLines } from './starter-layout.ts';

// Stubs follow the order of the lesson's steps. A stub is async only if its result type starts with a promise, as in
// `Promise<Reply> | Reply`. Otherwise the promise is dropped, and a type that starts with `void` becomes `void`. An
// optional function gets a comment instead of a stub. A type of the contract is imported if a signature or a `{@link}`
// names it, or copied if it isn't exported. A type parameter of `Exports` becomes an empty interface for the learner to
// fill in. The comment of `Exports` goes into the header, without its first paragraph.

/** Must be true in a terminal and on the site. */
const INSTRUCTIONS =
  "Follow the lesson's steps, and grade after each one. contract.ts lists the types that you can import, and says which functions may be async.";

/** Ends a stub's body. */
const STUB_COMMENT = '// Replace this line.';

/** A member's name as `task.json` has it: `onReply` for an export, or `log.termAt` for a method of an exported object. */
type MemberPath = string;

export interface StarterSource {
  readonly id: string;
  readonly manifest: Pick<TaskManifest, 'title' | 'exports' | 'steps'>;
  /** The text of `contract.ts`. */
  readonly contract: string;
}

/**
 * Generates a task's starter, the file that learners fill in. It has a stub for each required function of the
 * contract's `Exports`, with that function's comment, in the order of the task's steps. Throws a `UsageError` if
 * `Exports` is not a plain interface, or doesn't document every export.
 */
export function makeStarter({ id, manifest, contract: source }: StarterSource): string {
  const contract = parseContract(source);
  const problem = `The starter can't be generated from ${taskFolder(id)}/contract.ts`;
  if (!contract)
    throw new UsageError(
      `${problem}. Declare \`Exports\` there as an interface of functions, or of objects of functions. Give each a return type, and use no overloads and no \`extends\`.`,
    );
  const documented = documentedPaths(contract.members);
  const undocumented = manifest.exports.filter((path) => !documented.includes(path));
  if (undocumented.length > 0)
    throw new UsageError(
      `${problem}. In \`Exports\`, declare ${formatList(undocumented.map((path) => `\`${path}\``))} with a doc comment, which the starter shows.`,
    );

  const required = requiredInStepOrder(contract.members, manifest);
  const optional = contract.members.filter(({ name }) => !required.some((member) => member.name === name));
  const optionalNames = formatList(optional.map(({ name }) => `\`${name}\``));
  const types = typesNamedIn([...required.flatMap(signatureParts), ...required.flatMap(linkedNames)], contract.types);
  const label = isElective(id) ? 'Elective' : `Task ${taskNumber(id)}`;
  const sections = [
    lineComment([`${label}: ${manifest.title}`, INSTRUCTIONS, contract.notes].join('\n\n').trim()),
    importsOf(id, types),
    ...declarationsOf(types).map((declaration) => [declaration]),
    ...contract.learnerTypes.map(({ name, comment }) => [
      ...docComment(comment, ''),
      `interface ${name} {`,
      '  // Add your fields.',
      '}',
    ]),
    ...required.map((member) => stubOf(member)),
    ...(optional.length > 0 ? [lineComment(`You may also export ${optionalNames}: see contract.ts.`)] : []),
  ];
  return `${sections.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

/** `parent` is the enclosing object. An export has none. */
function pathOf(name: string, parent?: MemberPath): MemberPath {
  return parent ? `${parent}.${name}` : name;
}

/** An object's comment also documents its methods. */
function documentedPaths(members: readonly ContractMember[], isParentDocumented = false): readonly MemberPath[] {
  return members.flatMap((member) => {
    const isDocumented = isParentDocumented || member.comment !== '';
    const methods = 'methods' in member ? documentedPaths(member.methods, isDocumented) : [];
    return [...(isDocumented ? [member.name] : []), ...methods.map((name) => pathOf(name, member.name))];
  });
}

/** Returns the members that the learner must write, by their first step. Those without a step come last. */
function requiredInStepOrder(
  members: readonly ContractMember[],
  manifest: StarterSource['manifest'],
  parent?: MemberPath,
): readonly ContractMember[] {
  const stepPaths = (manifest.steps ?? []).flatMap(({ functions }) => functions);
  const isWithin = (path: MemberPath, { name }: ContractMember): boolean =>
    path === pathOf(name, parent) || path.startsWith(`${pathOf(name, parent)}.`);
  const rankOf = (member: ContractMember): number => {
    const first = stepPaths.findIndex((path) => isWithin(path, member));
    return first < 0 ? stepPaths.length : first;
  };
  return members
    .filter((member) => !member.isOptional || manifest.exports.some((path) => isWithin(path, member)))
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map((member) =>
      'methods' in member
        ? { ...member, methods: requiredInStepOrder(member.methods, manifest, pathOf(member.name, parent)) }
        : member,
    );
}

/**
 * A contract may allow a function to be synchronous or async. The first alternative decides what the stub is:
 * `Promise<A> | A` gives `Promise<A>`, `void | A` gives `void`, and `A | null | Promise<A>` gives `A | null`.
 */
function returnTypeOf({ results }: ContractFunction): string {
  const [first = 'void'] = results;
  return first === 'void' || isPromise(first) ? first : results.filter((one) => !isPromise(one)).join(' | ');
}

function isPromise(type: string): boolean {
  return type.startsWith('Promise<');
}

function signatureParts(member: ContractMember): readonly string[] {
  if ('methods' in member) return member.methods.flatMap(signatureParts);
  return [...member.typeParameters, ...member.parameters, returnTypeOf(member)];
}

/** Returns the targets of the `@link` tags in the member's comments. */
function linkedNames(member: ContractMember): readonly string[] {
  const names = member.comment.match(/(?<=\{@link\s+)[\w$]+/g) ?? [];
  return 'methods' in member ? [...names, ...member.methods.flatMap(linkedNames)] : names;
}

/** Returns the types that the code names, directly or through the declarations that are copied for it. */
function typesNamedIn(code: readonly string[], types: readonly ContractType[]): readonly ContractType[] {
  const identifiers = new Set(code.join(' ').match(/[\w$]+/g));
  const named = types.filter(({ name }) => identifiers.has(name));
  const unsearched = declarationsOf(named).filter((declaration) => !code.includes(declaration));
  return unsearched.length === 0 ? named : typesNamedIn([...code, ...unsearched], types);
}

/** The starter gets a copy of each type that it can't import by name. */
function declarationsOf(types: readonly ContractType[]): readonly string[] {
  return types.flatMap((type) => ('declaration' in type ? type.declaration : []));
}

function importsOf(id: string, types: readonly ContractType[]): readonly string[] {
  const byModule = new Map<string, readonly string[]>([['#harness', []]]);
  for (const type of types) {
    if (!('specifier' in type)) continue;
    const from = type.from ?? `#tasks/${taskSubpath(id)}`;
    byModule.set(from, [...(byModule.get(from) ?? []), type.specifier]);
  }
  return [...byModule].flatMap(([from, names]) =>
    from === '#harness'
      ? importLines('import', ['notWritten', ...names.map((name) => `type ${name}`)], from)
      : importLines('import type', names, from),
  );
}

function stubOf(member: ContractMember, indent = '', parent?: MemberPath): readonly string[] {
  const code = 'methods' in member ? objectStub(member, indent, parent) : functionStub(member, indent, parent);
  return [...docComment(member.comment, indent), ...code];
}

function objectStub({ name, methods }: ContractObject, indent: string, parent?: MemberPath): readonly string[] {
  const stubs = methods.map((method) => stubOf(method, `${indent}  `, pathOf(name, parent)));
  const body = stubs.flatMap((lines, i) => (i === 0 ? lines : ['', ...lines]));
  return parent ? [`${indent}${name}: {`, ...body, `${indent}},`] : [`export const ${name} = {`, ...body, '};'];
}

function functionStub(member: ContractFunction, indent: string, parent?: MemberPath): readonly string[] {
  const returnType = returnTypeOf(member);
  const async = isPromise(returnType) ? 'async ' : '';
  const keywords = parent ? async : `export ${async}function `;
  const typeParameters = member.typeParameters.length > 0 ? `<${member.typeParameters.join(', ')}>` : '';
  return [
    ...signatureLines(`${keywords}${member.name}${typeParameters}(`, member.parameters, `): ${returnType} {`, indent),
    `${indent}  return notWritten('${pathOf(member.name, parent)}'); ${STUB_COMMENT}`,
    parent ? `${indent}},` : '}',
  ];
}
