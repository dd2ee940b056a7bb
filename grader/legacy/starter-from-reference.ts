import {
  IndentationText,
  Project,
  ts,
  type FunctionDeclaration,
  type SourceFile,
  type VariableDeclaration,
} from 'ts-morph';
import { isElective, shortId, taskNumber } from '../workbook/task-id.ts';

const LINE_WIDTH = 120;
/** The comment that introduces a reference solution. It explains the solution, so the starter omits it. */
const SOLUTION_HEADER = /^\/\/ Reference solution\b.*\n(?:\/\/.*\n)*/;

/**
 * Generates a starter for a course's task whose contract doesn't document every export. The output must stay as it was
 * released, because learners have edited these files. Exported functions and methods of exported objects become stubs.
 * Unexported code is removed, except that an interface that a signature names loses only its members.
 *
 * This is also used if `Exports` is an alias, extends another type, or has overloads or constants.
 */
export function starterFromReference(reference: string, task: { readonly id: string; readonly title: string }): string {
  const project = new Project({
    useInMemoryFileSystem: true,
    compilerOptions: { target: ts.ScriptTarget.ESNext },
    manipulationSettings: { indentationText: IndentationText.TwoSpaces },
  });
  const file = project.createSourceFile('part.ts', reference.replace(SOLUTION_HEADER, ''));
  for (const statement of file.getStatements()) {
    const isKept = ts.isImportDeclaration(statement.compilerNode) || isExported(statement.compilerNode);
    if (!isKept && !statement.isKind(ts.SyntaxKind.InterfaceDeclaration)) statement.remove();
  }
  for (const declaration of file.getFunctions()) stubFunction(declaration);
  for (const declaration of file.getVariableDeclarations()) stubMethods(declaration);
  stubPrivateInterfaces(file);
  // Section headings would otherwise outlast the unexported code below them.
  file.removeText(file.getStatements().at(-1)?.getEnd() ?? 0, file.getEnd());
  importNotWritten(file);
  dropUnusedImports(file);
  const label = isElective(task.id) ? 'Elective' : `Task ${taskNumber(task.id)}`;
  const header = `// ${label}: ${task.title}. The statement is in README.md beside this file; \`npx grade ${shortId(task.id)}\` grades it.\n\n`;
  return `${header}${breakLongImport(file.getFullText().trim())}\n`;
}

/** Puts each name of an over-long import on its own line, and a blank line after the last import. */
function breakLongImport(text: string): string {
  return text.replace(
    /^import \{\s*([^}]*?),?\s*\} from (.*)\n+(?=(import )?)/gm,
    (_all, listed: string, from: string, nextImport?: string) => {
      const names = listed.split(/,\s*/);
      const line = `import { ${names.join(', ')} } from ${from}`;
      return `${line.length <= LINE_WIDTH ? line : `import {\n${names.map((name) => `  ${name},\n`).join('')}} from ${from}`}${nextImport ? '\n' : '\n\n'}`;
    },
  );
}

function isExported(node: ts.Node): boolean {
  return (
    ts.canHaveModifiers(node) && (ts.getModifiers(node) ?? []).some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)
  );
}

function stubFunction(declaration: FunctionDeclaration): void {
  const name = declaration.getNameOrThrow();
  declaration.getBodyOrThrow().replaceWithText(`{\n  return notWritten('${name}');\n}`);
}

function stubMethods(declaration: VariableDeclaration): void {
  for (const property of declaration.getInitializerIfKind(ts.SyntaxKind.ObjectLiteralExpression)?.getProperties() ??
    []) {
    const method = property.asKind(ts.SyntaxKind.MethodDeclaration);
    method
      ?.getBodyOrThrow()
      .replaceWithText(`{\n  return notWritten('${declaration.getName()}.${method.getName()}');\n}`);
  }
}

function stubPrivateInterfaces(file: SourceFile): void {
  const usedTypes = new Set(
    file
      .getFunctions()
      .flatMap((declaration) => declaration.getDescendantsOfKind(ts.SyntaxKind.TypeReference))
      .map((reference) => reference.getTypeName().getText()),
  );
  for (const declaration of file.getInterfaces().filter((one) => !isExported(one.compilerNode))) {
    if (!usedTypes.has(declaration.getName())) declaration.remove();
    else {
      const docs = declaration.getJsDocs().map((doc) => `${doc.getText()}\n`);
      declaration.replaceWithText(`${docs.join('')}interface ${declaration.getName()} {\n  // Add your fields.\n}`);
    }
  }
}

/** Adds `notWritten` to the `#harness` import, which is type-only in a reference. */
function importNotWritten(file: SourceFile): void {
  const declaration =
    file.getImportDeclaration('#harness') ?? file.insertImportDeclaration(0, { moduleSpecifier: '#harness' });
  if (declaration.isTypeOnly()) {
    declaration.setIsTypeOnly(false);
    for (const name of declaration.getNamedImports()) name.setIsTypeOnly(true);
  }
  declaration.insertNamedImport(0, 'notWritten');
}

function dropUnusedImports(file: SourceFile): void {
  const used = new Set<string>();
  file.forEachDescendant((node) => {
    const isImport = node.getFirstAncestorByKind(ts.SyntaxKind.ImportDeclaration) !== undefined;
    if (!isImport && node.isKind(ts.SyntaxKind.Identifier)) used.add(node.getText());
  });
  for (const declaration of file.getImportDeclarations()) {
    for (const name of declaration.getNamedImports()) if (!used.has(name.getName())) name.remove();
    if (declaration.getNamedImports().length === 0) declaration.remove();
  }
}
