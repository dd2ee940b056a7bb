import { ts } from 'ts-morph';
import { digestOf } from '../../../harness/trace/trace.ts';
import { analyzeSource } from '../../../base/source/analyze-source.ts';
import { inspectFile, PARSE_MS_MAX, type SourceFacts } from '../../../grading/workbook/inspect-source.ts';

export interface CodeFacts extends SourceFacts {
  readonly exports: readonly string[];
  /** The top-level functions and variables, exported or not. */
  readonly declarations: readonly string[];
  readonly hasSyntaxErrors: boolean;
  /** Equal for files that differ only in comments and layout, and therefore behave alike. */
  readonly versionHash: string;
  /** Equal for two minified files that differ only in the names that the minifier chose. */
  readonly shapeHash: string;
}

const MINIFIED_NAME_LENGTH_MAX = 2;

/** Parses a submitted file without running it. Returns undefined if it is too deep or too slow to parse. */
export function inspectCode(source: string): CodeFacts | undefined {
  return analyzeSource(source, PARSE_MS_MAX, (file) => {
    const facts = inspectFile(file);
    const hasSyntaxErrors = (file as ts.SourceFile & { parseDiagnostics: unknown[] }).parseDiagnostics.length > 0;
    // `codeHash` ignores imports, and the parser silently repairs errors such as a missing brace.
    const rest = hasSyntaxErrors ? [file] : file.statements.filter(ts.isImportDeclaration);
    const restText = rest.map((node) => node.getText(file).replaceAll(/\s+/g, ' '));
    return {
      ...facts,
      exports: exportsIn(file),
      declarations: file.statements.flatMap(declaredNames),
      hasSyntaxErrors,
      versionHash: digestOf(JSON.stringify([facts.codeHash, restText])),
      shapeHash: digestOf(shapeOf(file)),
    };
  });
}

/** Returns the exported names. Looks inside functions too, where a missing brace puts the declarations that follow it. */
function exportsIn(node: ts.Node, names: string[] = []): readonly string[] {
  const modifiers = (ts.canHaveModifiers(node) && ts.getModifiers(node)?.map(({ kind }) => kind)) || [];
  if (ts.isExportSpecifier(node)) names.push(node.name.text);
  if (modifiers.includes(ts.SyntaxKind.ExportKeyword) && !modifiers.includes(ts.SyntaxKind.DeclareKeyword))
    names.push(...declaredNames(node));
  node.forEachChild((child) => void exportsIn(child, names));
  return names;
}

function declaredNames(node: ts.Node): readonly string[] {
  if (ts.isFunctionDeclaration(node)) return node.name ? [node.name.text] : [];
  return ts.isVariableStatement(node) ? node.declarationList.declarations.flatMap(boundNames) : [];
}

function boundNames({ name }: ts.VariableDeclaration | ts.BindingElement): readonly string[] {
  return ts.isIdentifier(name) ? [name.text] : [...name.elements].filter(ts.isBindingElement).flatMap(boundNames);
}

/** The names and literals in their order, without the short names that a minifier chooses. */
function shapeOf(node: ts.Node): string {
  if (ts.isImportDeclaration(node)) return '';
  if (ts.isIdentifier(node)) return node.text.length > MINIFIED_NAME_LENGTH_MAX ? `${node.text} ` : '';
  let shape = ts.isLiteralExpression(node) ? node.text : '';
  if (ts.isBinaryExpression(node)) shape = ts.tokenToString(node.operatorToken.kind) ?? '';
  node.forEachChild((child) => {
    shape += shapeOf(child);
  });
  return shape;
}
