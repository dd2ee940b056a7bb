import { Project, ts } from 'ts-morph';
import { MUTATORS } from '../../../explain/recorder/statements.ts';
import { exportsOf } from './contract.ts';
import {
  declarationOf,
  isAccess,
  isAssignment,
  isIncrement,
  lineOf,
  nodesIn,
  unwrap,
  type TypedFile,
} from './value-sources.ts';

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

export function findChangedGlobals(text: string): readonly ChangedGlobal[] {
  const file = parseAlone(text);
  const exported = [...exportsOf(file.source, file.checker)].flatMap(([name, { declarations = [] }]) =>
    declarations.flatMap((one) => functionOf(one) ?? []).map((owner) => ({ name, code: codeRunBy(owner, file) })),
  );
  const globals = file.source.statements
    .filter(ts.isVariableStatement)
    .flatMap(({ declarationList }) => declarationList.declarations);
  return globals.flatMap((variable) => {
    const changes = (node: ts.Node): boolean => isMutated(node) && declarationOf(node, file) === variable;
    const by = exported.filter(({ code }) => code.some(changes)).map(({ name }) => name);
    return by.length > 0 ? { line: lineOf(variable), name: variable.name.getText(), by } : [];
  });
}

/** Parses a graded file without following its imports. */
function parseAlone(text: string): TypedFile {
  // Skipping TypeScript's library files cuts the time to about 100 ms.
  const project = new Project({
    useInMemoryFileSystem: true,
    skipLoadingLibFiles: true,
    compilerOptions: { target: ts.ScriptTarget.ESNext, allowJs: true },
  });
  const source = project.createSourceFile('part.ts', text).compilerNode;
  return { source, checker: project.getTypeChecker().compilerObject, nodes: nodesIn(source) };
}

function functionOf(declaration: ts.Node | undefined): ts.Node | undefined {
  const value = declaration && ts.isVariableDeclaration(declaration) ? declaration.initializer : declaration;
  return ts.isFunctionLike(value) ? value : undefined;
}

/** Returns the nodes of a function, and of the file's functions that it calls, transitively. */
function codeRunBy(start: ts.Node, file: TypedFile): readonly ts.Node[] {
  const reached = new Set([start]);
  for (const owner of reached)
    for (const { expression } of nodesIn(owner).filter(ts.isCallExpression)) {
      const helper = functionOf(declarationOf(unwrap(expression), file));
      if (helper) reached.add(helper);
    }
  return [...reached].flatMap(nodesIn);
}

/** Whether the code around the node reassigns it or mutates its value. */
function isMutated(node: ts.Node): boolean {
  const { parent } = node;
  if ((isAccess(parent) || ts.isNonNullExpression(parent)) && parent.expression === node) {
    const isMethod = ts.isPropertyAccessExpression(parent) && ts.isCallExpression(parent.parent);
    return (isMethod && MUTATORS.includes(parent.name.text)) || isMutated(parent);
  }
  return isAssignment(parent) ? parent.left === node : isIncrement(parent);
}
