import { ts } from 'ts-morph';

export interface NamedImport {
  readonly specifier: string;
  /** The names in the imported module. Empty for `*` and for a default import. */
  readonly names: readonly string[];
  /** The names under which the file exports them again. */
  readonly exportedAs: readonly string[];
}

/** Returns a source file's static imports and re-exports. */
export function namedImports(text: string): readonly NamedImport[] {
  return ts.createSourceFile('module.ts', text, ts.ScriptTarget.Latest).statements.flatMap((statement) => {
    if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) return [];
    const { moduleSpecifier } = statement;
    if (!moduleSpecifier || !ts.isStringLiteral(moduleSpecifier)) return [];
    const list = ts.isImportDeclaration(statement) ? statement.importClause?.namedBindings : statement.exportClause;
    const elements = list && 'elements' in list ? list.elements : [];
    return {
      specifier: moduleSpecifier.text,
      names: elements.map(({ propertyName, name }) => (propertyName ?? name).text),
      exportedAs: ts.isExportDeclaration(statement) ? elements.map(({ name }) => name.text) : [],
    };
  });
}
