import { Project, ts } from 'ts-morph';

/** The functions that a starter leaves to the learner, in the order of the file. */
export function stubsOf(starter: string): readonly string[] {
  return [...starter.matchAll(/notWritten\('([^']+)'\)/g)].map(([, name = '']) => name);
}

/** Turns the named functions of a solution back into stubs. A name such as `log.termAt` denotes a method. */
export function withStubs(solution: string, names: readonly string[]): string {
  const file = new Project({ useInMemoryFileSystem: true }).createSourceFile('part.ts', solution);
  for (const name of names) {
    const [owner = '', method] = name.split('.');
    const declaration =
      method === undefined
        ? file.getFunctionOrThrow(owner)
        : file
            .getVariableDeclarationOrThrow(owner)
            .getInitializerIfKindOrThrow(ts.SyntaxKind.ObjectLiteralExpression)
            .getPropertyOrThrow(method)
            .asKindOrThrow(ts.SyntaxKind.MethodDeclaration);
    declaration.setBodyText(`return notWritten('${name}');`);
  }
  return `import { notWritten } from '#harness';\n${file.getFullText()}`;
}
