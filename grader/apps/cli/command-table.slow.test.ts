import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Argv } from 'yargs';
import { expect, test } from 'vitest';
import type { CommandContext } from './command-context.ts';
import { commands, commandWords, type CommandWord } from './command-table.ts';
import { GRADING } from './help.ts';

const page = join(import.meta.dirname, '../../docs/COMMANDS.md');

type OnCommand = (usage: string, summary: string, builder?: unknown) => void;

/** Stands in for yargs, and reports the commands that are registered with it. */
function parserFor(onCommand: OnCommand): Argv {
  const parser = new Proxy({} as Argv, {
    get:
      (_, method) =>
      (...args: Parameters<OnCommand>): Argv => {
        if (method === 'command') onCommand(...args);
        return parser;
      },
  });
  return parser;
}

function itemOf(words: string, summary: string): string {
  return `- \`npx grade ${words}\`: ${summary}\n`;
}

/** Returns the list items of a command and its subcommands. */
async function itemsOf(word: CommandWord): Promise<string> {
  const items = [itemOf(word, commands[word].summary)];
  const subcommands = parserFor((usage, summary) => {
    const [name] = usage.split(' ');
    if (name !== '$0') items.push(itemOf(`${word} ${name}`, summary));
  });
  const parser = parserFor((_usage, _summary, builder) => {
    if (typeof builder === 'function') (builder as (parser: Argv) => void)(subcommands);
  });
  const { addCommand } = await commands[word].load();
  addCommand(parser, { commands } as unknown as CommandContext, () => undefined);
  return items.join('');
}

async function listOf(words: readonly CommandWord[]): Promise<string> {
  return (await Promise.all(words.map(itemsOf))).join('');
}

test('COMMANDS.md lists every command and subcommand (npm run update -- slow-snapshots)', async () => {
  const forLearners = await listOf(commandWords.filter((word) => !commands[word].needsSources));
  const withSources = await listOf(commandWords.filter((word) => commands[word].needsSources));
  const section = `## All commands

${itemOf(GRADING.word, GRADING.summary)}${forLearners}
<!-- with sources -->
For instructors and [authors](AUTHORING.md):

${withSources}
<!-- end -->
`;
  const text = readFileSync(page, 'utf8');
  expect(text).toContain('\n## All commands\n');
  await expect(text.replace(/^## All commands\n[^]*?(?=^## )/m, () => section)).toMatchFileSnapshot(page);
}, 60_000);
