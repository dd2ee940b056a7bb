import { ts } from 'ts-morph';
import { applySplices, type Splice } from '../splice.ts';

const LINE_WIDTH = 120;
const STUB = 'notWritten';

/** Replaces the bodies of exports, where `log.termAt` denotes a method, and removes what only they used. */
export function withBodies(source: string, bodies: ReadonlyMap<string, string>): string {
  const replacements = [...functionBodies(parse(source))].flatMap(([name, body]): Splice[] => {
    const code = bodies.get(name);
    const indent = name.includes('.') ? '  ' : '';
    return code === undefined
      ? []
      : [{ start: body.getStart(), end: body.end, text: `{\n${indent}  ${code}\n${indent}}` }];
  });
  return withUsedImports(withoutUnusedDeclarations(applySplices(source, replacements)));
}

export function withStubs(source: string, names: readonly string[]): string {
  return withBodies(source, new Map(names.map((name) => [name, `return ${STUB}('${name}');`])));
}

function parse(source: string): ts.SourceFile {
  return ts.createSourceFile('checkpoint.ts', source, ts.ScriptTarget.Latest, true);
}

function* functionBodies(file: ts.SourceFile): Generator<readonly [string, ts.Node]> {
  for (const statement of file.statements) {
    if (ts.isFunctionDeclaration(statement) && statement.name && statement.body)
      yield [statement.name.text, statement.body];
    if (!ts.isVariableStatement(statement)) continue;
    for (const { name, initializer } of statement.declarationList.declarations) {
      if (initializer && ts.isArrowFunction(initializer)) yield [name.getText(), initializer.body];
      if (!initializer || !ts.isObjectLiteralExpression(initializer)) continue;
      for (const method of initializer.properties.filter(ts.isMethodDeclaration))
        if (method.body) yield [`${name.getText()}.${method.name.getText()}`, method.body];
    }
  }
}

function withoutUnusedDeclarations(source: string): string {
  const { statements } = parse(source);
  // A Set's iterator also visits the items that are added meanwhile.
  const kept = new Set(statements.filter((statement) => privateNameOf(statement) === undefined));
  for (const user of kept) {
    const used = namesUsedIn(user);
    for (const statement of statements) if (used.has(privateNameOf(statement) ?? '')) kept.add(statement);
  }
  const unused = statements.filter((statement) => !kept.has(statement));
  return applySplices(
    source,
    unused.map(({ pos, end }) => ({ start: pos, end, text: '' })),
  );
}

/** Returns the name that a statement declares, unless it is exported. */
function privateNameOf(statement: ts.Statement): string | undefined {
  const declarations = ts.isVariableStatement(statement) ? statement.declarationList.declarations : [statement];
  const declaration = declarations[0] as ts.Declaration;
  const name = ts.getNameOfDeclaration(declaration);
  const isExported = (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Export) !== 0;
  return declarations.length === 1 && !isExported && name && ts.isIdentifier(name) ? name.text : undefined;
}

function namesUsedIn(node: ts.Node, names = new Set<string>()): ReadonlySet<string> {
  if (ts.isImportDeclaration(node)) return names;
  if (ts.isIdentifier(node)) {
    const { parent } = node;
    const isOnlyName = 'name' in parent && parent.name === node && !ts.isShorthandPropertyAssignment(parent);
    if (!isOnlyName) names.add(node.text);
  }
  node.forEachChild((child) => void namesUsedIn(child, names));
  return names;
}

/** Removes unused imports. The placeholder gets an import of its own, so that the others stay as in the reference. */
function withUsedImports(source: string): string {
  const file = parse(source);
  const used = namesUsedIn(file);
  const replacements = file.statements.filter(ts.isImportDeclaration).flatMap((statement): Splice[] => {
    const bindings = statement.importClause?.namedBindings;
    if (!bindings || !ts.isNamedImports(bindings)) return [];
    const kept = bindings.elements.filter(({ name }) => name.text !== STUB && used.has(name.text));
    const start = statement.getStart();
    if (kept.length === 0) return [{ start, end: statement.end + 1, text: '' }];
    const names = kept.map((element) => element.getText());
    const [head, tail] = [source.slice(start, bindings.getStart()), source.slice(bindings.end, statement.end)];
    const line = `${head}{ ${names.join(', ')} }${tail}`;
    const text = line.length <= LINE_WIDTH ? line : `${head}{\n  ${names.join(',\n  ')},\n}${tail}`;
    return [{ start, end: statement.end, text }];
  });
  return (used.has(STUB) ? `import { ${STUB} } from '#harness';\n` : '') + applySplices(source, replacements);
}
