import { ts } from 'ts-morph';

/** What a task's `contract.ts` says about the learner's file. Types and comments are source text. */
export interface ContractText {
  /** The comment of `Exports`, without its first paragraph, which is about the contract itself. */
  readonly notes: string;
  readonly members: readonly ContractMember[];
  /** The type parameters of `Exports`: types that the learner designs. */
  readonly learnerTypes: readonly Documented[];
  /** The types that a signature can name. */
  readonly types: readonly ContractType[];
}

interface Documented {
  readonly name: string;
  /** Without the comment's delimiters; empty if there is none. */
  readonly comment: string;
}

export type ContractMember = (ContractFunction | ContractObject) & { readonly isOptional: boolean };

export interface ContractFunction extends Documented {
  readonly typeParameters: readonly string[];
  readonly parameters: readonly string[];
  /** The alternatives of the return type. */
  readonly results: readonly string[];
}

export interface ContractObject extends Documented {
  readonly methods: readonly ContractMember[];
}

export type ContractType =
  /** `specifier` is the name, or `Original as name`. `from` is null for a type that the contract exports. */
  | { readonly name: string; readonly specifier: string; readonly from: string | null }
  /** A type that the contract doesn't export, or a namespace import. */
  | { readonly name: string; readonly declaration: string };

/** Returns null unless `Exports` is an interface that itself declares only functions and objects of functions. */
export function parseContract(source: string): ContractText | null {
  const file = ts.createSourceFile('contract.ts', source, ts.ScriptTarget.ESNext, true);
  const exports = file.statements.filter(ts.isInterfaceDeclaration).find(({ name }) => name.text === 'Exports');
  const members = exports && !exports.heritageClauses && readMembers(exports.members);
  if (!members) return null;
  return {
    notes: commentOf(exports).split('\n\n').slice(1).join('\n\n'),
    members,
    learnerTypes: (exports.typeParameters ?? []).map((one) => ({ name: one.name.text, comment: commentOf(one) })),
    types: file.statements.filter((statement) => statement !== exports).flatMap(readTypes),
  };
}

function readMembers(elements: readonly ts.TypeElement[]): readonly ContractMember[] | null {
  const members = elements.flatMap((element) => readMember(element) ?? []);
  // An overload repeats a name.
  return new Set(members.map(({ name }) => name)).size === elements.length ? members : null;
}

function readMember(element: ts.TypeElement): ContractMember | null {
  if (!element.name || !ts.isIdentifier(element.name)) return null;
  const common = { name: element.name.text, comment: commentOf(element), isOptional: !!element.questionToken };
  const type = ts.isPropertySignature(element) ? element.type : element;
  if (type && ts.isTypeLiteralNode(type)) {
    const methods = readMembers(type.members);
    return methods && { ...common, methods };
  }
  if (!type || !(ts.isMethodSignature(type) || ts.isFunctionTypeNode(type)) || !type.type) return null;
  return {
    ...common,
    typeParameters: (type.typeParameters ?? []).map(oneLine),
    parameters: type.parameters.map(oneLine),
    results: (ts.isUnionTypeNode(type.type) ? type.type.types : [type.type]).map(oneLine),
  };
}

function readTypes(statement: ts.Statement): readonly ContractType[] {
  if (ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement)) {
    const name = statement.name.text;
    const isExported = ts.getCombinedModifierFlags(statement) & ts.ModifierFlags.Export;
    return [isExported ? { name, specifier: name, from: null } : { name, declaration: statement.getText() }];
  }
  if (!ts.isImportDeclaration(statement)) return [];
  const bindings = statement.importClause?.namedBindings;
  if (!bindings) return [];
  if (ts.isNamespaceImport(bindings)) return [{ name: bindings.name.text, declaration: statement.getText() }];
  const from = statement.moduleSpecifier.getText().slice(1, -1);
  return bindings.elements.map((one) => ({
    name: one.name.text,
    specifier: one.getText().replace(/^type\s+/, ''),
    from,
  }));
}

function commentOf(node: ts.Node): string {
  const trivia = node.getFullText().slice(0, node.getLeadingTriviaWidth());
  const comments = trivia.match(/\/\/.*|\/\*[^]*?\*\//g) ?? [];
  return (comments.findLast((comment) => comment.startsWith('/**')) ?? '')
    .slice(3, -2)
    .replaceAll(/^[ \t]*\* ?|[ \t\r]+$/gm, '')
    .trim();
}

function oneLine(node: ts.Node): string {
  return ts
    .createPrinter({ removeComments: true })
    .printNode(ts.EmitHint.Unspecified, node, node.getSourceFile())
    .replaceAll(/\s*\n\s*/g, ' ')
    .replaceAll('; }', ' }');
}
