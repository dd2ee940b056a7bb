import { nearest } from '../../harness/kernel/nearest.ts';
import type { KvOperation } from '../../harness/node/kv.ts';
import { formatList } from '../../support/format-list.ts';
import { UsageError } from '../../support/usage-error.ts';
import { splitWords } from '../cluster/node-command.ts';

export type StoreCommand =
  | { readonly name: 'request'; readonly operation: KvOperation; readonly server?: string }
  /** Each target is a server's name or `leader`. */
  | { readonly name: 'kill' | 'restart' | 'isolate'; readonly targets: readonly string[] }
  | { readonly name: 'status' | 'heal' | 'help' | 'quit' };

const commands = {
  put: ['put <key> <value>', 'Store a value. Put quotes around text with spaces.'],
  get: ['get <key>', 'Read a value.'],
  cas: ['cas <key> <old> <new>', 'Compare and set: store <new> if the key holds <old>.'],
  status: ['status', 'Show which servers run, and which one leads.'],
  kill: ['kill <server|leader|all>', 'Kill a process. Only its files remain.'],
  restart: ['restart [server]', 'Start one server again, or all that are down.'],
  isolate: ['isolate <server|leader>', 'Cut it off from the other servers, but not from you.'],
  heal: ['heal', 'Reconnect all servers.'],
  help: ['help', 'Show this list.'],
  quit: ['quit', 'Stop the servers and check their answers (Ctrl-D).'],
} as const;

type CommandName = keyof typeof commands;

const names = Object.keys(commands) as readonly CommandName[];
const aliases: ReadonlyMap<string, CommandName> = new Map([
  ['set', 'put'],
  ['write', 'put'],
  ['read', 'get'],
  ['exit', 'quit'],
  ['q', 'quit'],
  ['?', 'help'],
]);

export const helpLines: readonly string[] = [
  ...Object.values(commands).map(([usage, effect]) => `${usage.padEnd(26)}${effect}`),
  'To ask one server only, end a request with its name: get x at n2',
];

/** Returns null for a blank line or a comment. Throws a UsageError that explains a mistyped line. */
export function parseCommand(line: string, servers: readonly string[]): StoreCommand | null {
  if (/^\s*(#|$)/.test(line)) return null;
  const words = splitWords(line);
  if (!words) throw new UsageError(`A quotation mark isn't closed. Write text like this: put x "it's here".`);
  const quotesOnlyWholeWords = /^\s*(?:(?:[^\s'"]+|'[^']*'|"[^"]*")(?:\s+|$))*$/.test(line);
  if (!quotesOnlyWholeWords)
    throw new UsageError(`To store quotation marks, put the other kind around the whole value: put x '{"a":1}'.`);
  const [word = '', ...args] = words;
  const name = parseName(word.toLowerCase());
  switch (name) {
    case 'put':
    case 'get':
    case 'cas':
      return parseRequest(name, args, servers);
    case 'kill':
    case 'isolate':
    case 'restart': {
      if (args.length === 0 && name !== 'restart') throw wrongArguments(name);
      const targets = (args.length === 0 ? ['all'] : args).flatMap((target) => {
        if (/^all$/i.test(target)) return servers;
        if (!/^leader$/i.test(target)) return parseServer(target, servers);
        if (name !== 'restart') return 'leader';
        throw new UsageError('A server that is down no longer leads. `restart` alone starts all that are down.');
      });
      return { name, targets };
    }
    case 'status':
    case 'heal':
    case 'quit':
    case 'help':
      if (args.length > 0 && name !== 'help') throw wrongArguments(name);
      return { name };
  }
}

function parseName(word: string): CommandName {
  const name = aliases.get(word) ?? names.find((known) => known === word);
  if (name !== undefined) return name;
  const similar = nearest(
    word,
    names.filter((known) => known[0] === word[0]),
  );
  const advice = similar === null ? '`help` lists the commands.' : `Did you mean \`${similar}\`?`;
  throw new UsageError(`There is no command \`${word}\`. ${advice}`);
}

function parseRequest(name: 'put' | 'get' | 'cas', args: readonly string[], servers: readonly string[]): StoreCommand {
  const count = { get: 1, put: 2, cas: 3 }[name];
  const server = args.at(-2) === 'at' && args.length > 2 ? args.at(-1) : undefined;
  if (args.length !== count + (server === undefined ? 0 : 2))
    throw wrongArguments(name, args.length > count ? ' Put quotes around text with spaces.' : '');
  const [keyValue, first, second] = args.map(parseValue);
  const key = JSON.stringify(keyValue);
  const operations: Record<typeof name, KvOperation> = {
    get: { type: 'read', key },
    put: { type: 'write', key, value: first },
    cas: { type: 'cas', key, from: first, to: second },
  };
  return {
    name: 'request',
    operation: operations[name],
    ...(server !== undefined && { server: parseServer(server, servers) }),
  };
}

/** A word is a number only if it prints the same again, so `007` stays text. */
function parseValue(word: string): string | number {
  return Number.isFinite(Number(word)) && String(Number(word)) === word ? Number(word) : word;
}

/** Also accepts `2`, and `S2` as in the lessons. */
function parseServer(word: string, servers: readonly string[]): string {
  const server = word.replace(/^[ns]?/i, 'n');
  if (servers.includes(server)) return server;
  throw new UsageError(`There is no server \`${word}\`. This store has ${formatList(servers)}.`);
}

function wrongArguments(name: CommandName, advice = ''): UsageError {
  return new UsageError(`Type it as \`${commands[name][0]}\`.${advice}`);
}
