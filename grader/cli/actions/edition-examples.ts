import type { Argv } from 'yargs';
import type { CommandAdapter } from '../../authoring/adapt-commands.ts';
import { loadArchive } from '../../workbook/archive.ts';
import type { Session } from '../session.ts';

type Example = readonly [command: string, description?: string | undefined];

/** The arguments that another program passes to the grader, as in `./maelstrom test … -- node task-10`. */
const FORWARDED_ARGUMENTS = /(?<= -- )(\w+) task-\d+$/gm;

/** Returns the clause ", such as `example`" with a task of this edition, or nothing if none can run the example. */
export async function suchAs(session: Session, example: string): Promise<string> {
  const adapted = (await loadAdapter(session))(example);
  return adapted === null ? '' : `, such as \`${adapted}\``;
}

/** Makes the parser adapt the examples that commands register from now on. yargs can't change them afterwards. */
export async function adaptHelpExamples(session: Session, parser: Argv, width: number): Promise<void> {
  // Help must work in a damaged workbook too.
  const adapt = await loadAdapter(session).catch((): CommandAdapter => (command) => command);
  const register = parser.example.bind(parser);
  parser.example = (given: string | readonly Example[], text?: string): Argv => {
    const examples: readonly Example[] = typeof given === 'string' ? [[given, text]] : given;
    for (const [command, description = ''] of examples) {
      const adapted = adapt(command);
      if (adapted === null) continue;
      // Beside a description, yargs wraps a command at half the width. So a longer one gets a line of its own.
      if (adapted.replace('$0', 'grade').length <= width / 2) register(adapted, description);
      else {
        register(adapted, '');
        register('', description);
      }
    }
    return parser;
  };
  const addEpilogue = parser.epilogue.bind(parser);
  const adaptArguments = (args: string, name: string): string =>
    adapt(`$0 ${args}`)?.replace('$0 ', '') ?? `${name} <task>`;
  parser.epilogue = (text: string): Argv => addEpilogue(text.replace(FORWARDED_ARGUMENTS, adaptArguments));
}

async function loadAdapter({ root, loadTasks }: Session): Promise<CommandAdapter> {
  const archive = loadArchive(root);
  if (!archive) return (command) => command;
  const { adaptExample, featuresOfArchive, readEditionContents } = await import('../../authoring/edition-commands.ts');
  const edition = await readEditionContents(root, (await loadTasks()).tasks, featuresOfArchive(archive));
  return (command) => adaptExample(command, edition);
}
