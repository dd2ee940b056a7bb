import type { CommandAdapter } from '../../../teaching/handout/adapt-directions.ts';
import { loadArchive } from '../../../grading/workbook/archive.ts';
import type { CommandContext } from '../command-context.ts';

/** Returns the clause ", such as `example`" with a task of this edition, or nothing if none can run the example. */
export async function suchAs(context: CommandContext, example: string): Promise<string> {
  const adapted = (await loadCommandAdapter(context))(example);
  return adapted === null ? '' : `, such as \`${adapted}\``;
}

export async function loadCommandAdapter({ root, loadTasks }: CommandContext): Promise<CommandAdapter> {
  const archive = loadArchive(root);
  if (!archive) return (command) => command;
  const { adaptExample, featuresOfArchive, readEditionContents } =
    await import('../../../teaching/handout/edition-commands.ts');
  const edition = await readEditionContents(root, (await loadTasks()).tasks, featuresOfArchive(archive));
  return (command) => adaptExample(command, edition);
}
