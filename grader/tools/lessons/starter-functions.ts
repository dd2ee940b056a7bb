import { SyntaxKind, type FunctionDeclaration, type MethodDeclaration, type SourceFile } from 'ts-morph';

/** The functions that a starter leaves to the learner, in the order of the file. */
export function stubsOf(starter: string): readonly string[] {
  return [...starter.matchAll(/notWritten\('([^']+)'\)/g)].map(([, name = '']) => name);
}

/** Finds a function by its name in `exports`. A name such as `log.termAt` denotes a method. */
export function functionIn(file: SourceFile, name: string): FunctionDeclaration | MethodDeclaration {
  const [owner = '', method] = name.split('.');
  if (method === undefined) return file.getFunctionOrThrow(owner);
  return file
    .getVariableDeclarationOrThrow(owner)
    .getInitializerIfKindOrThrow(SyntaxKind.ObjectLiteralExpression)
    .getPropertyOrThrow(method)
    .asKindOrThrow(SyntaxKind.MethodDeclaration);
}
