import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ts } from 'ts-morph';
import type { Task } from '../../results/model.ts';
import { designsIn } from '../../workbook/designs-in.ts';
import { REWORDED_TESTS } from '../../workbook/reworded-tests.ts';

// These functions collect from the code the kinds of names that `grader/api/released-names.yaml` lists.

export type NameLists = Readonly<Record<string, readonly string[]>>;

export interface TaskNames {
  readonly file: string;
  readonly designs: readonly string[];
  /** The test names that `REWORDED_TESTS` doesn't list. Absent if there are none. */
  readonly tests?: readonly string[];
}

export function taskNames(root: string, { id, manifest }: Task): TaskNames {
  const tests = manifest.tests.map(({ name }) => name).filter((name) => REWORDED_TESTS[id]?.[name] === undefined);
  return {
    file: manifest.file,
    designs: [...(designsIn(root, id)?.keys() ?? [])],
    ...(tests.length > 0 && { tests }),
  };
}

/** Returns the file behind each stable alias, such as `#harness`. */
export function entryPointFiles(root: string): Readonly<Record<string, string>> {
  const { imports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    imports: Record<string, string>;
  };
  return Object.fromEntries(
    Object.entries(imports).filter(([name]) => !name.includes('*') && name !== '#harness/unstable'),
  );
}

/** Returns the values and types that each file exports, under the same keys. A missing file exports nothing. */
export function exportedNames(root: string, files: Readonly<Record<string, string>>): NameLists {
  const paths = Object.values(files).map((file) => join(root, file));
  const program = ts.createProgram(paths, { noLib: true, types: [], module: ts.ModuleKind.NodeNext });
  const checker = program.getTypeChecker();
  const exportsOf = (file: string): readonly string[] => {
    const source = program.getSourceFile(join(root, file));
    const symbol = source && checker.getSymbolAtLocation(source);
    return symbol ? checker.getExportsOfModule(symbol).map(({ name }) => name) : [];
  };
  return Object.fromEntries(Object.entries(files).map(([key, file]) => [key, exportsOf(file)]));
}

/** Returns the options in a command's help, without their dashes. */
export function flagsInHelp(help: string): readonly string[] {
  const [options = ''] = help.split(/^Examples:/m);
  const declarations = options.match(/^ {2,6}-[\w-]+(?:, --[\w-]+)*/gm) ?? [];
  return declarations.flatMap((names) => names.match(/(?<=--)[\w-]+/g) ?? []);
}

/** Returns the options of `grade` and of every command and subcommand. Only `grade` lists the common ones. */
export function commandFlags(words: readonly string[], helpOf: (args: readonly string[]) => string): NameLists {
  const flags: Record<string, readonly string[]> = { grade: flagsInHelp(helpOf([])) };
  // The loop also visits the subcommands that it adds.
  const commands = new Set(words);
  for (const command of commands) {
    const help = helpOf(command.split(' '));
    const own = flagsInHelp(help).filter((flag) => !['help', 'color', 'version'].includes(flag));
    if (own.length > 0) flags[`grade ${command}`] = own;
    const section = /^Commands:\n(?:.+\n)+/m.exec(help)?.[0] ?? '';
    for (const subcommand of section.match(/(?<=^ {2}npx grade )\w+ \w[\w-]*/gm) ?? []) commands.add(subcommand);
  }
  return flags;
}
