import { Node, Project, SyntaxKind, ts, type SourceFile } from 'ts-morph';
import { MUTATORS } from '../../../explain/recorder/statements.ts';
import { declarationOf, isFunction, withHelpers, type FunctionNode } from './functions.ts';

/**
 * A module-level variable that a function definitely mutates. A report blames that function, so possible mutations
 * don't count here, as they do in `grading/runner/compile/module-state.ts`.
 */
export interface ChangedGlobal {
  readonly line: number;
  readonly name: string;
  /** The exported functions that mutate the variable, directly or through helpers. */
  readonly by: readonly string[];
}

export const ASSIGNMENT_OPERATOR = /^([-+*/%]|\*\*|<<|>>>?|[&|^]|&&|\|\||\?\?)?=$/;

/** Parses a graded file without following its imports. */
export function parseSource(source: string): SourceFile {
  // Skipping TypeScript's library files cuts the time to about 100 ms.
  const project = new Project({
    useInMemoryFileSystem: true,
    skipLoadingLibFiles: true,
    compilerOptions: { target: ts.ScriptTarget.ESNext, allowJs: true },
  });
  return project.createSourceFile('part.ts', source);
}

export function findChangedGlobals(file: SourceFile): ChangedGlobal[] {
  return file.getVariableDeclarations().flatMap((declaration) => {
    const changes = changesTo(declaration);
    if (changes.length === 0) return [];
    const mutators = exportedFunctions(declaration.getSourceFile()).filter(([, fn]) =>
      withHelpers(fn).some((one) => changes.some((change) => change.getAncestors().includes(one))),
    );
    return [
      { line: declaration.getStartLineNumber(), name: declaration.getName(), by: mutators.map(([name]) => name) },
    ];
  });
}

/** Returns the uses inside functions that reassign the variable or mutate its value. */
function changesTo(declaration: Node): readonly Node[] {
  const uses = declaration.getSourceFile().getDescendantsOfKind(SyntaxKind.Identifier);
  return uses.filter(
    (use) => declarationOf(use) === declaration && use.getFirstAncestor(isFunction) !== undefined && isMutated(use),
  );
}

function exportedFunctions(file: SourceFile): readonly (readonly [name: string, fn: FunctionNode])[] {
  return [...file.getExportedDeclarations()].flatMap(([name, declarations]) =>
    declarations.flatMap((one) => {
      const value = Node.isVariableDeclaration(one) ? one.getInitializer() : one;
      return value && isFunction(value) ? [[name, value] as const] : [];
    }),
  );
}

function isMutated(use: Node): boolean {
  let target = use;
  let parent = use.getParent();
  while (
    parent &&
    (Node.isPropertyAccessExpression(parent) ||
      Node.isElementAccessExpression(parent) ||
      Node.isNonNullExpression(parent)) &&
    parent.getExpression() === target
  ) {
    if (
      Node.isPropertyAccessExpression(parent) &&
      Node.isCallExpression(parent.getParent()) &&
      MUTATORS.includes(parent.getName())
    )
      return true;
    target = parent;
    parent = parent.getParent();
  }
  if (Node.isBinaryExpression(parent))
    return ASSIGNMENT_OPERATOR.test(parent.getOperatorToken().getText()) && parent.getLeft() === target;
  return (
    (Node.isPrefixUnaryExpression(parent) || Node.isPostfixUnaryExpression(parent)) &&
    [SyntaxKind.PlusPlusToken, SyntaxKind.MinusMinusToken].includes(parent.getOperatorToken())
  );
}
