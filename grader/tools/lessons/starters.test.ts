import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Node, Project, SyntaxKind, type FunctionDeclaration, type MethodDeclaration, type SourceFile } from 'ts-morph';
import { describe, expect, test } from 'vitest';
import { loadStarter } from '../../teaching/authoring/starter-of.ts';
import type { Task } from '../../grading/results/model.ts';
import { functionIn, stubsOf } from './starter-functions.ts';
import { earlierStartersOf } from '../../testing/released-starters.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';
import { releasedTasks } from './released-tasks.ts';

const root = join(import.meta.dirname, '../../..');

// Add all files before the first check, because adding a file makes the compiler start again.
const project = new Project({ tsConfigFilePath: join(root, 'tsconfig.json'), skipAddingFilesFromTsConfig: true });
const cases = await Promise.all(
  releasedTasks.map(async (task) => {
    const inMemory = (name: string, text: string): SourceFile =>
      project.createSourceFile(join(task.folder, `${name}.in-memory.ts`), text);
    const starter = inMemory('starter', (await loadStarter(root, task)) ?? '');
    const solution = inMemory(
      'solution',
      readFileSync(join(root, solutionFolder(task.id), task.manifest.file), 'utf8'),
    );
    useSignaturesOf(starter, solution, task);
    const oldStarters = earlierStartersOf(task.id).map((text, i) => inMemory(`released-${i}`, text));
    return { ...task, starter, solution, oldStarters };
  }),
);
project.resolveSourceFileDependencies();

/** Gives the solution's functions the starter's signatures, except for the parameters' names. */
function useSignaturesOf(starter: SourceFile, solution: SourceFile, { manifest }: Task): void {
  const changes = manifest.exports.map((name) => {
    const [stub, written] = [functionIn(starter, name), functionIn(solution, name)];
    const parameters = stub.getParameters().map((one, i) => {
      const binding = written.getParameters()[i]?.getNameNode().getText() ?? `unused${i}`;
      return one.getText().replace(one.getName(), binding);
    });
    const start = written.getStart();
    return {
      span: { start, length: written.getBodyOrThrow().getStart() - start },
      newText: `${stub.getText().split('(')[0]}(${parameters.join()}): ${stub.getReturnTypeNodeOrThrow().getText()}`,
    };
  });
  const missingImports = starter.getImportDeclarations().map((declaration) => {
    const imported = solution.getDescendantsOfKind(SyntaxKind.ImportSpecifier).map((one) => one.getName());
    const names = declaration.getNamedImports().filter((one) => !imported.includes(one.getName()));
    return `import type { ${names.map((one) => one.getName()).join()} } from '${declaration.getModuleSpecifierValue()}';\n`;
  });
  solution.applyTextChanges([...changes, { span: { start: 0, length: 0 }, newText: missingImports.join('') }]);
}

function typeErrorsIn(file: SourceFile): readonly string[] {
  return project
    .getProgram()
    .getSemanticDiagnostics(file)
    .map((one) => `${one.getLineNumber()}: ${JSON.stringify(one.getMessageText())}`);
}

describe.each(cases)('$id', ({ folder, manifest, starter, solution, oldStarters }) => {
  test('each function of the starter has its comment from the contract', () => {
    const wordsOf = (text: string) => text.replace(/[\s*]+/g, ' ').trim();
    const contract = wordsOf(readFileSync(join(folder, 'contract.ts'), 'utf8'));
    for (const name of manifest.exports) {
      const comment = wordsOf(functionIn(starter, name).getJsDocs()[0]?.getInnerText() ?? '');
      const description = comment.replace(/^Steps? [^.]*\. /, '');
      expect(description, name).not.toBe('');
      expect(contract, name).toContain(description);
    }
  });

  test('the starter names no command, which the site lacks, and fits 80 columns', () => {
    const text = starter.getFullText();
    expect(text).not.toContain('npx');
    expect(text.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });

  test('the starter and those of all releases have a stub for each export, and type-check', () => {
    for (const file of [starter, ...oldStarters]) {
      expect(stubsOf(file.getFullText()).toSorted()).toEqual(manifest.exports.toSorted());
      expect(typeErrorsIn(file)).toEqual([]);
    }
  });

  test("the reference's bodies type-check under the starter's signatures", () => {
    expect(typeErrorsIn(solution)).toEqual([]);
  });

  test("each function's comment starts with the steps that list it in task.json", () => {
    const listed = manifest.exports.map((name) => [
      name,
      (manifest.steps ?? []).flatMap(({ functions }, i) => (functions.includes(name) ? i + 1 : [])),
    ]);
    const named = manifest.exports.map((name) => [name, stepsNamedBy(functionIn(starter, name))]);
    expect(Object.fromEntries(named)).toEqual(Object.fromEntries(listed));
  });
});

/** Reads "Step 2.", "Steps 1, 3 and 4." or "Steps 1 to 3." A method that names no step has those of its object. */
function stepsNamedBy(stub: FunctionDeclaration | MethodDeclaration): readonly number[] {
  const comments = [stub, ...stub.getAncestors()].flatMap((node) => (Node.isJSDocable(node) ? node.getJsDocs() : []));
  const [list = ''] = comments.flatMap(
    (comment) => /^Step \d+\.|^Steps \d+(?:(?:,| and| to) \d+)+\./.exec(comment.getDescription().trim()) ?? [],
  );
  return [...list.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => Number(first) + i),
  );
}
