import { join } from 'node:path';
import { Node, Project, SyntaxKind, ts, type SourceFile, type Symbol as Member } from 'ts-morph';
import type { Task } from '../../grading/results/model.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';

/** Marks a quoted interface that shows only some of its members. */
const ELLIPSIS = '// ...';

/** Compares lessons with the types that learners import. */
export class LessonTypes {
  readonly #root: string;
  readonly #project: Project;
  readonly #quotes = new Project({ useInMemoryFileSystem: true });

  constructor(root: string, tasks: readonly Task[]) {
    this.#root = root;
    this.#project = new Project({ tsConfigFilePath: join(root, 'tsconfig.json'), skipAddingFilesFromTsConfig: true });
    // Adding a file later would make the compiler start again.
    for (const path of tasks.flatMap((task) => [this.#referencePath(task), ...this.#apiPaths(task)]))
      this.#project.addSourceFileAtPath(path);
    this.#project.resolveSourceFileDependencies();
  }

  /** Returns a message for each interface or type alias in `code` that differs from the real one. */
  findMisquotes(task: Task, code: string): readonly string[] {
    const file = this.#quotes.createSourceFile('quote.ts', code, { overwrite: true });
    return [...file.getInterfaces(), ...file.getTypeAliases()].flatMap((quoted) => {
      const name = quoted.getName();
      const real = this.#findType(task, name);
      if (!real) return [`${name} is not a type of #harness or of the contract`];
      if (Node.isTypeAliasDeclaration(quoted)) {
        const expected = Node.isTypeAliasDeclaration(real) ? textOf(real.getTypeNodeOrThrow()) : 'an interface';
        return textOf(quoted.getTypeNodeOrThrow()) === expected ? [] : [`${name} should be ${expected}`];
      }
      const shown = quoted.getMembers().map(textOf);
      const members = real.getType().getProperties().flatMap(declarationsOf);
      const own = quoted.getExtends().length > 0 ? members.filter((member) => member.getParent() === real) : members;
      const omitted = quoted.getText().includes(ELLIPSIS) ? [] : own.map(textOf).filter((one) => !shown.includes(one));
      return [
        ...shown.filter((one) => !members.map(textOf).includes(one)).map((one) => `${name} has no member ${one}`),
        ...omitted.map((one) => `${name} also has ${one}; add it, or ${ELLIPSIS}`),
      ];
    });
  }

  /** Returns the supplied fields, `ctx` members and string constants that the task's reference uses. */
  namesUsedBy(task: Task): readonly string[] {
    const reference = this.#project.getSourceFileOrThrow(this.#referencePath(task));
    const isSupplied = (declaration: Node): boolean =>
      declaration.getSourceFile() !== reference && !declaration.getSourceFile().isInNodeModules();
    const fields = reference
      .getDescendants()
      .flatMap(membersNamedBy)
      .filter((member) => declarationsOf(member).some(isSupplied));
    return [...new Set([...fields.map((field) => field.getName()), ...constantsIn(reference)])];
  }

  /** Also finds a type that isn't exported itself, but is declared next to one that the task's contract exports. */
  #findType(task: Task, name: string): Node | undefined {
    const exported = this.#apiPaths(task).map((path) =>
      this.#project.getSourceFileOrThrow(path).getExportedDeclarations(),
    );
    const neighbours = [...(exported[0]?.values() ?? [])].flat().map((one) => one.getSourceFile());
    return [
      ...exported.flatMap((declarations) => declarations.get(name) ?? []),
      ...neighbours.flatMap((file) => file.getInterface(name) ?? file.getTypeAlias(name) ?? []),
    ].find((one) => Node.isInterfaceDeclaration(one) || Node.isTypeAliasDeclaration(one));
  }

  #apiPaths({ folder }: Task): readonly string[] {
    return [join(folder, 'contract.ts'), join(this.#root, 'grader/api/harness.ts')];
  }

  #referencePath({ id, manifest }: Task): string {
    return join(this.#root, solutionFolder(id), manifest.file);
  }
}

function declarationsOf(member: Member): readonly Node[] {
  return member.getDeclarations();
}

/** Returns a declaration's text without comments, `readonly` and differences in layout. */
function textOf(node: Node): string {
  return ts
    .createPrinter({ removeComments: true })
    .printNode(ts.EmitHint.Unspecified, node.compilerNode, node.getSourceFile().compilerNode)
    .replaceAll('readonly ', '')
    .replaceAll(/\s+/g, ' ')
    .replace(/[;,]$/, '');
}

/** Returns the members that a property access, a destructuring or an object literal refers to. */
function membersNamedBy(node: Node): readonly Member[] {
  if (Node.isPropertyAccessExpression(node)) return [node.getSymbol() ?? []].flat();
  if (Node.isObjectBindingPattern(node))
    return node
      .getElements()
      .flatMap((one) => node.getType().getProperty((one.getPropertyNameNode() ?? one.getNameNode()).getText()) ?? []);
  if (!Node.isObjectLiteralExpression(node)) return [];
  const expected = node.getContextualType();
  const alternatives = expected?.isUnion() ? expected.getUnionTypes() : [expected];
  const names = node.getProperties().flatMap((one) => (Node.isSpreadAssignment(one) ? [] : one.getName()));
  return names.flatMap((name) => alternatives.flatMap((type) => type?.getProperty(name) ?? []));
}

/** Returns the strings that are written where a type allows only certain strings, such as a message's `type`. */
function constantsIn(file: SourceFile): readonly string[] {
  return file.getDescendantsOfKind(SyntaxKind.StringLiteral).flatMap((literal) => {
    const declarations = literal.getParentIfKind(SyntaxKind.PropertyAssignment)
      ? membersNamedBy(literal.getFirstAncestorByKindOrThrow(SyntaxKind.ObjectLiteralExpression)).flatMap(
          declarationsOf,
        )
      : [];
    const isSupplied = declarations.some(
      (one) => one.getSourceFile() !== file && one.getText().includes(literal.getText()),
    );
    return isSupplied ? [literal.getLiteralValue()] : [];
  });
}
