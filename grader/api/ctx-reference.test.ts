import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Node, Project, type InterfaceDeclaration, type Symbol as Member } from 'ts-morph';
import { expect, test } from 'vitest';
import { withoutFolds } from '../learning/study/folds.ts';
import { discover } from '../grading/workbook/discover.ts';
import { solutionFolder, taskFolder } from '../grading/workbook/task-folders.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const { tasks } = await discover(root);

const sections = new Map(
  read('tasks/ctx.md')
    .split(/^## /m)
    .slice(1)
    .map((text) => [text.slice(0, text.indexOf('\n')), text]),
);
const harness = new Project({
  tsConfigFilePath: join(root, 'tsconfig.json'),
  skipAddingFilesFromTsConfig: true,
}).addSourceFileAtPath(join(root, 'grader/api/harness.ts'));
const contexts = [...harness.getExportedDeclarations()].flatMap(([name, [declaration]]) =>
  name.endsWith('Context') && Node.isInterfaceDeclaration(declaration) ? [{ name, declaration }] : [],
);

/** Formats a member as the page lists it, such as `rpc(to, message, timeoutMs?)`. Nested interfaces are expanded. */
function usagesOf(member: Member, context: InterfaceDeclaration): readonly string[] {
  const [name, type] = [member.getName(), member.getTypeAtLocation(context)];
  if (type.isInterface())
    return type.getProperties().flatMap((inner) => usagesOf(inner, context).map((usage) => `${name}.${usage}`));
  const parameters = type
    .getCallSignatures()[0]
    ?.getParameters()
    .map((parameter) => parameter.getValueDeclarationOrThrow().getText().split(':')[0]);
  return [parameters ? `${name}(${parameters.join(', ')})` : name];
}

test('has one section for each context type', () => {
  expect([...sections.keys()].filter((heading) => heading !== 'Printing').sort()).toEqual(
    contexts.map(({ name }) => name).sort(),
  );
});

test.each(contexts)('lists the base type, members and parameters of $name', ({ name, declaration }) => {
  const section = sections.get(name) ?? '';
  const [base] = declaration.getExtends();
  const added = declaration
    .getType()
    .getProperties()
    .filter((member) => !base?.getType().getProperty(member.getName()));
  expect(/^Extends \[(\w+)\]/m.exec(section)?.[1]).toBe(base?.getText());
  expect([...section.matchAll(/^\| `ctx\.([^`]+)`/gm)].map(([, usage = '']) => usage).sort()).toEqual(
    added.flatMap((member) => usagesOf(member, declaration)).sort(),
  );
});

test.each(tasks)('the statement of $id links to the page and names the members in use', ({ id, manifest }) => {
  const statement = withoutFolds(read(`${taskFolder(id)}/README.md`), () => true);
  const reference = read(`${solutionFolder(id)}/${manifest.file}`);
  const used = [...reference.matchAll(/\bctx\.\w+/g)].map(([member]) => member);
  expect(statement.includes('../ctx.md)')).toBe(reference.includes('ctx: '));
  expect(used.filter((member) => !new RegExp(`${member}\\b`).test(statement))).toEqual([]);
});
