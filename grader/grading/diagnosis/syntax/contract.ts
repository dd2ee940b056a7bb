import { ts } from 'ts-morph';
import {
  declarationOf,
  definitionOf,
  functionAt,
  nodesIn,
  type LocalFunction,
  type TypedFile,
} from './value-sources.ts';

/** A task's `contract.ts`, matched with the graded file. */
export interface Contract {
  readonly functions: readonly ContractFunction[];
  /** The types that the contract exports, by name. */
  readonly types: ReadonlyMap<string, ts.Type>;
}

export interface ContractFunction {
  /** Such as `onRequestVote` or `log.termAt`. */
  readonly name: string;
  /** The learner's implementation. */
  readonly node: LocalFunction;
  /** The result that the contract declares. */
  readonly result: ts.Type;
}

export function readContract(contract: ts.SourceFile | undefined, file: TypedFile): Contract {
  const { checker, source } = file;
  const types = new Map(
    [...exportsOf(contract, checker)].map(([name, symbol]) => [name, checker.getDeclaredTypeOfSymbol(symbol)]),
  );
  const exported = exportsOf(source, checker);
  const match = (member: ts.Symbol, implementation: ts.Symbol | undefined, name: string): ContractFunction[] => {
    const declaration = implementation?.valueDeclaration;
    if (declaration?.getSourceFile() !== source) return [];
    const type = checker.getTypeOfSymbol(member).getNonNullableType();
    const [signature] = type.getCallSignatures();
    const node = functionAt(declaration, file);
    if (signature) return node ? [{ name, node, result: signature.getReturnType() }] : [];
    const object = checker.getTypeAtLocation(definitionOf(declaration, file));
    return type.getProperties().flatMap((one) => match(one, object.getProperty(one.name), `${name}.${one.name}`));
  };
  const members = types.get('Exports')?.getProperties() ?? [];
  return { types, functions: members.flatMap((member) => match(member, exported.get(member.name), member.name)) };
}

export function exportsOf(source: ts.SourceFile | undefined, checker: ts.TypeChecker): ReadonlyMap<string, ts.Symbol> {
  const module = source && checker.getSymbolAtLocation(source);
  return new Map(
    (module ? checker.getExportsOfModule(module) : []).map((symbol) => [
      symbol.name,
      symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol,
    ]),
  );
}

/** Names the contract's functions that contain a position, themselves or in a private helper. */
export function functionsReaching(position: number, { functions }: Contract, file: TypedFile): readonly string[] {
  const contains = ({ pos, end }: ts.Node): boolean => pos <= position && position < end;
  const containsExport = (helper: ts.Node): boolean =>
    functions.some(({ node }) => helper.pos <= node.pos && node.end <= helper.end);
  const reaches = (start: ts.Node): boolean => {
    const reached = new Set([start]);
    for (const owner of reached)
      for (const node of nodesIn(owner)) {
        const helper = declarationOf(node, file);
        if (helper && !containsExport(helper)) reached.add(helper);
      }
    return [...reached].some(contains);
  };
  return functions.filter(({ node }) => reaches(node)).map(({ name }) => name);
}
