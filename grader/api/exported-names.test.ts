import { join } from 'node:path';
import { ts } from 'ts-morph';
import { expect, test } from 'vitest';
import packageJson from '../../package.json' with { type: 'json' };

// Courses and learners import these names. Before you accept a snapshot without one, see that no manual shows it.

const ENTRY_POINTS = ['#harness', '#harness/suite', '#mistake'] as const;

const fileOf = (name: (typeof ENTRY_POINTS)[number]) => join(import.meta.dirname, '../..', packageJson.imports[name]);
const program = ts.createProgram(ENTRY_POINTS.map(fileOf), { noLib: true, types: [], module: ts.ModuleKind.NodeNext });
const checker = program.getTypeChecker();

test.each(ENTRY_POINTS)('%s exports the values and types in its snapshot', async (name) => {
  const source = program.getSourceFile(fileOf(name)) ?? expect.fail(`${fileOf(name)} is missing.`);
  const module = checker.getSymbolAtLocation(source) ?? expect.fail(`${name} is not a module.`);
  const names = checker.getExportsOfModule(module).map((symbol) => `${symbol.name}\n`);
  await expect(names.sort().join('')).toMatchFileSnapshot(`golden/${name.slice(1).replace('/', '-')}.txt`);
});
