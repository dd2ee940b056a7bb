import { nearest } from '../../../base/text/typos.ts';
import type { KvOperation } from '../../../harness/node/kv.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { UsageError } from '../../../base/usage-error.ts';

export type StoreCommand =
  | { readonly name: 'request'; readonly operation: KvOperation; readonly server?: string }
  /** Each target is a server's name or `leader`. */
  | { readonly name: 'kill' | 'restart' | 'isolate' | 'log'; readonly targets: readonly string[] }
  | { readonly name: 'keys'; readonly prefix: string }
  | { readonly name: 'status' | 'heal' | 'help' | 'quit' };

const commands = {
  put: ['put <key> <value>', 'Store a value. Put quotes around text with spaces.'],
  get: ['get <key>', 'Read a value.'],
  cas: ['cas <key> <old> <new>', 'Compare and set: store <new> if the key holds <old>.'],
  keys: ['keys [prefix]', 'List the keys that you have written.'],
  log: ['log [server|leader]', "Show the end of each server's log."],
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
  ['ls', 'keys'],
  ['list', 'keys'],
  ['logs', 'log'],
]);

/** Advice for the commands of other tools. */
const substitutes: readonly (readonly [RegExp, string])[] = [
  [/^(start|revive|recover)$/, '`restart` starts the servers that are down.'],
  [/^(partition|disconnect|cut|split)$/, '`isolate n1` cuts n1 off from the other servers.'],
  [/^(connect|reconnect)$/, '`heal` reconnects all servers.'],
  [/^(stop|crash)$/, '`kill n1` stops n1, and `quit` stops the store.'],
  [/^(delete|del|remove|rm)$/, 'The servers only read, write and compare. To empty a value, type `put x ""`.'],
];

export const helpLines: readonly string[] = [
  ...Object.values(commands).map(([usage, effect]) => `${usage.padEnd(26)}${effect}`),
  'To ask one server only, end a request with its name: get x at n2',
];

/** Returns null for a blank line or a comment. Throws a UsageError that explains a mistyped line. */
export function parseCommand(line: string, servers: readonly string[]): StoreCommand | null {
  if (/^\s*(#|$)/.test(line)) return null;
  const words = splitLine(line);
  const [word = '', ...args] = words.map(unquote);
  const name = parseName(word.toLowerCase());
  switch (name) {
    case 'put':
    case 'get':
    case 'cas':
      return parseRequest(name, words.slice(1), servers);
    case 'keys':
      if (args.length > 1) throw wrongArguments(name);
      return { name, prefix: args[0] ?? '' };
    case 'log':
    case 'kill':
    case 'isolate':
    case 'restart': {
      if (args.length === 0 && (name === 'kill' || name === 'isolate')) throw wrongArguments(name);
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

/** Returns the words with their quotes. */
function splitLine(line: string): readonly string[] {
  const pieces = [...line.matchAll(/[^\s'"]+|'[^']*'|"[^"]*"|['"]/g)];
  if (pieces.some(([piece]) => piece === '"' || piece === "'"))
    throw new UsageError(`A quotation mark isn't closed. Write text like this: put x "it's here".`);
  if (pieces.some(({ index }) => /\S/.test(line.charAt(index - 1))))
    throw new UsageError(`To store quotation marks, put the other kind around the whole value: put x '{"a":1}'.`);
  return pieces.map(([piece]) => piece);
}

function unquote(word: string): string {
  return /^['"]/.test(word) ? word.slice(1, -1) : word;
}

function parseName(word: string): CommandName {
  const name = aliases.get(word) ?? names.find((known) => known === word);
  if (name !== undefined) return name;
  const similar = nearest(
    word,
    names.filter((known) => known[0] === word[0]),
  );
  const advice =
    substitutes.find(([pattern]) => pattern.test(word))?.[1] ??
    (similar === null ? '`help` lists the commands.' : `Did you mean \`${similar}\`?`);
  throw new UsageError(`There is no command \`${word}\`. ${advice}`);
}

function parseRequest(name: 'put' | 'get' | 'cas', args: readonly string[], servers: readonly string[]): StoreCommand {
  const count = { get: 1, put: 2, cas: 3 }[name];
  const server = unquote(args.at(-2) ?? '') === 'at' && args.length > 2 ? args.at(-1) : undefined;
  if (args.length !== count + (server === undefined ? 0 : 2))
    throw wrongArguments(name, args.length > count ? quoteAdvice(args) : '');
  const [, first, second] = args.map(parseValue);
  // Existing stores have the keys 1 and "1" as one key, the number.
  const key = JSON.stringify(parseNumber(unquote(args[0] ?? '')));
  const operations: Record<typeof name, KvOperation> = {
    get: { type: 'read', key },
    put: { type: 'write', key, value: first },
    cas: { type: 'cas', key, from: first, to: second },
  };
  return {
    name: 'request',
    operation: operations[name],
    ...(server !== undefined && { server: parseServer(unquote(server), servers) }),
  };
}

function quoteAdvice(args: readonly string[]): string {
  return args.some((word) => /^[“”„‘’«]/.test(word))
    ? ' Use straight quotes, as in "two words". Curly ones count as text.'
    : ' Put quotes around text with spaces.';
}

/** A value in quotes is always text. */
function parseValue(word: string): string | number {
  return unquote(word) === word ? parseNumber(word) : unquote(word);
}

/** A word is a number only if it prints the same again, so `007` stays text. */
function parseNumber(word: string): string | number {
  return Number.isFinite(Number(word)) && String(Number(word)) === word ? Number(word) : word;
}

/** Also accepts `2`, and `S2` as in the lessons. */
function parseServer(word: string, servers: readonly string[]): string {
  const server = word.replace(/^[ns]?/i, 'n');
  if (servers.includes(server)) return server;
  if (/^followers?$/i.test(word))
    throw new UsageError(
      "Use the follower's name, as in `kill n2` or `isolate n2`. `status` shows which server leads.",
    );
  throw new UsageError(`There is no server \`${word}\`. This store has ${formatList(servers)}.`);
}

function wrongArguments(name: CommandName, advice = ''): UsageError {
  return new UsageError(`Type it as \`${commands[name][0]}\`.${advice}`);
}
