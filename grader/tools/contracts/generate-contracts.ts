import { join } from 'node:path';
import { Project, ts } from 'ts-morph';
import { isLiteral, type ContractTypes, type Shape, type TypeName } from '../../harness/suite/contract/shapes.ts';
import { membersOf } from '../../grading/diagnosis/syntax/lint/warning.ts';
import type { Task } from '../../grading/results/model.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';

/** Returns the source of `protocols/contracts.generated.ts`, so that grading can check values without the compiler. */
export function generateContracts(root: string, tasks: readonly Task[]): string {
  const project = new Project({ tsConfigFilePath: join(root, 'tsconfig.json'), skipAddingFilesFromTsConfig: true });
  const files = tasks.map(({ id }) => project.addSourceFileAtPath(join(root, taskFolder(id), 'contract.ts')));
  const reader = new TypeReader(project.getTypeChecker().compilerObject);
  const contracts = files.map((file, i) => [tasks[i]?.id, reader.contractOf(file.compilerNode)] as const);
  const linesOf = (entries: readonly (readonly [unknown, unknown])[]): string =>
    entries.map(([key, value]) => `  ${JSON.stringify(key)}: ${JSON.stringify(value)},\n`).join('');
  return `// Generated from each task's contract.ts. To update it: npm run update -- contracts
import type { ContractTypes, Shapes } from '../harness/suite/contract/shapes.ts';

export const contracts: Readonly<Record<string, ContractTypes>> = {
${linesOf(contracts)}};

export const shapes: Shapes = {
${linesOf([...reader.shapes])}};
`;
}

const { TypeFlags: Flags } = ts;
const PRIMITIVES = Flags.String | Flags.Number | Flags.Boolean | Flags.Literal | Flags.Null | Flags.Undefined;
const NAME_WORDS_MAX = 3;

class TypeReader {
  readonly shapes = new Map<TypeName, Shape | undefined>();
  readonly #names = new Map<ts.Type, TypeName>();
  readonly #checker: ts.TypeChecker;

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  contractOf(file: ts.SourceFile): ContractTypes {
    const checker = this.#checker;
    const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(file) as ts.Symbol);
    const typeOf = (symbol: ts.Symbol): ts.Type => checker.getDeclaredTypeOfSymbol(symbol);
    const functions = exported.flatMap((symbol) =>
      symbol.name === 'Exports' ? this.#functionsOf(typeOf(symbol)) : [],
    );
    const byTag = new Map<string, Set<TypeName>>();
    for (const type of exported.map(typeOf).flatMap(membersOf)) {
      const field = type.getProperty('type');
      const tag = field ? checker.typeToString(checker.getTypeOfSymbol(field)) : '';
      if (isLiteral(tag)) byTag.set(tag, (byTag.get(tag) ?? new Set<TypeName>()).add(this.#nameOf(type)));
    }
    const messages = [...byTag].map(([tag, names]) => [String(JSON.parse(tag)), this.#unionOf([...names])] as const);
    return { functions: Object.fromEntries(functions), messages: Object.fromEntries(messages) };
  }

  #functionsOf(owner: ts.Type, prefix = ''): (readonly [string, ContractTypes['functions'][string]])[] {
    const checker = this.#checker;
    return owner.getProperties().flatMap((member) => {
      const type = checker.getTypeOfSymbol(member).getNonNullableType();
      const [signature] = type.getCallSignatures();
      if (!signature) return prefix === '' ? this.#functionsOf(type, `${member.name}.`) : [];
      const [first] = signature.parameters;
      const state = first?.name === 'state' && { state: this.#nameOf(checker.getTypeOfSymbol(first)) };
      const awaited = checker.getAwaitedType(signature.getReturnType()) as ts.Type;
      // The result of a void function is ignored, whatever it is.
      const result = awaited.flags & Flags.Void ? 'unknown' : this.#nameOf(awaited);
      return [[prefix + member.name, { result, ...state }]];
    });
  }

  #nameOf(type: ts.Type): TypeName {
    const text = this.#checker.typeToString(type);
    if (type.flags & Flags.Void) return 'undefined';
    if (type.flags & PRIMITIVES) return text;
    if (type.isUnion())
      return type.types.some(isOpaque) ? 'unknown' : this.#unionOf(type.types.map((one) => this.#nameOf(one)));
    if (type.getCallSignatures().length > 0) return 'function';
    if (isOpaque(type)) return 'unknown';
    const known = this.#names.get(type);
    if (known !== undefined) return known;
    const words = text.replaceAll('readonly ', '').match(/\w+(\[\])?/g) ?? [];
    let name = `<${words.slice(0, NAME_WORDS_MAX).join(' ')}>`;
    while (this.shapes.has(name)) name += "'";
    // The name is reserved first, because a type may contain itself.
    this.#names.set(type, name);
    this.shapes.set(name, undefined).set(name, this.#shapeOf(type));
    return name;
  }

  #unionOf(names: readonly TypeName[]): TypeName {
    const members = [...new Set(names)];
    const name = members.join(' | ');
    if (members.length > 1) this.shapes.set(name, { oneOf: members });
    return name;
  }

  #shapeOf(type: ts.Type): Shape {
    const checker = this.#checker;
    const indexed = type.getStringIndexType() ?? type.getNumberIndexType();
    if (indexed && checker.isArrayLikeType(type)) return { items: this.#nameOf(indexed) };
    const fields = type
      .getProperties()
      .map((field) => [field.name, this.#nameOf(checker.getTypeOfSymbol(field))] as const);
    return { fields: Object.fromEntries(fields), ...(indexed && { otherFields: this.#nameOf(indexed) }) };
  }
}

/** Whether values of the type go unchecked: Maps, Sets, and data in the learner's own format. */
function isOpaque(type: ts.Type): boolean {
  if (type.flags & (PRIMITIVES | Flags.Void)) return false;
  const isObject = (type.flags & (Flags.Object | Flags.Intersection)) !== 0;
  return !isObject || /^(Readonly)?(Map|Set)$/.test(type.getSymbol()?.name ?? '');
}
