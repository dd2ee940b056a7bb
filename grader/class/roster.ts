import { lstat, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { compareTexts } from './compare-texts.ts';
import { readName, timeOf } from './handed-out.ts';

/** Something that somebody has handed in, as it lies in the class's folder. */
export interface Attempt {
  /** What it is called there. */
  readonly name: string;
  /** Absolute path. */
  readonly place: string;
  readonly kind: 'folder' | 'zip' | 'file';
  /** With `file`: the name that its sender had given it. */
  readonly file?: string;
  /** When it was handed in, in milliseconds; null where nothing tells. */
  readonly at: number | null;
  readonly isLate: boolean;
}

/** Somebody who has handed in something. The id is a name that is safe as a file's everywhere. */
export interface Entrant {
  readonly id: string;
  /** What people are called, where the system says it beside the id. */
  readonly name?: string;
  readonly group?: string;
  /** The last one last. */
  readonly attempts: readonly Attempt[];
  /** What whoever grades should know of it. */
  readonly notes?: readonly string[];
}

/** Something in the class's folder that is no submission, and why. */
export interface Refused {
  readonly name: string;
  readonly why: string;
}

export interface Roster {
  readonly entrants: readonly Entrant[];
  readonly refused: readonly Refused[];
}

interface Placed extends Attempt {
  readonly id: string;
  readonly person?: string;
  readonly order: number;
  /** A system has named it, so several of one id are attempts of one person. */
  readonly isNamed: boolean;
}

const ID_LENGTH_MAX = 120;
/** File systems count bytes, up to 255; the ending of a draft of `<id>.json` comes on top. */
const ID_BYTES_MAX = 200;
/** Gradescope says there who has handed in what, and when. */
const METADATA = 'submission_metadata.yml';
/** nbgrader says there when. */
const TIMESTAMP = 'timestamp.txt';
const METADATA_BYTES_MAX = 100 * 1024 ** 2;
const TIMESTAMP_BYTES_MAX = 1024;
/** What a system's own programs leave in folders; the page is Brightspace's. */
const IGNORED = /^(?:\.|__MACOSX$|Thumbs\.db$|desktop\.ini$|index\.html$|submission_metadata\.yml$)/i;
/** What Windows keeps for itself; the marks that no file name may have there; what can't be seen; and U+FFFD, which stands for bytes that are no text. */
const RESERVED = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;
const FORBIDDEN = /[<>:"/\\|?*]|[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\uFFFD]/u;

/** The submissions of a class, in the order of their ids: each folder and each zip is one, unless a system's names say more. `files` are what tasks' files are called. */
export async function readRoster(given: string, files: readonly string[] = []): Promise<Roster> {
  const folder = await unwrapped(given);
  const placed: Placed[] = [];
  const refused: Refused[] = [];
  const metadata = await readMetadata(join(folder, METADATA));
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const { name } = entry;
    if (IGNORED.test(name)) continue;
    const kind = entry.isDirectory() ? 'folder' : !entry.isFile() ? null : /\.zip$/i.test(name) ? 'zip' : 'file';
    const named = readName(name) ?? namedByFile(name, files);
    const id = named?.id ?? (kind === 'zip' ? name.slice(0, -'.zip'.length) : name);
    const why =
      kind === null
        ? `is ${entry.isSymbolicLink() ? 'a symbolic link' : 'neither a folder nor a file'}`
        : kind === 'file' && !named
          ? notASubmission(name, files)
          : idProblem(id);
    if (why !== null || kind === null) {
      refused.push({ name, why: why ?? '' });
      continue;
    }
    const place = join(folder, name);
    const told = metadata.get(name);
    const at = told?.at ?? named?.at ?? (kind === 'folder' ? await timestampIn(place) : null);
    const person = told?.name ?? (named && named.name !== id ? named.name : undefined);
    placed.push({
      id,
      name,
      place,
      kind,
      at,
      order: named?.order ?? 0,
      isLate: named?.isLate ?? false,
      isNamed: named !== null,
      ...(named?.file != null && { file: named.file }),
      ...(person !== undefined && { person }),
    });
  }
  return together(placed, refused);
}

/** Gradescope packs everybody's with a folder around them, and so does whoever lets Windows extract another system's zip. */
async function unwrapped(folder: string): Promise<string> {
  const [only, another] = (await readdir(folder)).filter((name) => !IGNORED.test(name));
  if (only === undefined || another !== undefined || readName(only)) return folder;
  const inner = join(folder, only);
  const names = (await lstat(inner).catch(() => null))?.isDirectory() ? await readdir(inner) : [];
  return names.some((name) => name === METADATA || readName(name)) ? inner : folder;
}

/** Why a name can't be a submission's id; null when it can. */
function idProblem(id: string): string | null {
  if (id === '') return 'has no name';
  if (id.length > ID_LENGTH_MAX || Buffer.byteLength(id) > ID_BYTES_MAX)
    return 'has a name that is too long for a file: shorten it';
  if (FORBIDDEN.test(id) || RESERVED.test(id) || /^[. ]|[. ]$/.test(id))
    return 'has a name that isn’t a valid file name on every system: rename it';
  return null;
}

function notASubmission(name: string, files: readonly string[]): string {
  if (/\.(?:rar|7z|tar|tgz|gz|bz2|xz)$/i.test(name))
    return 'is an archive, but not a zip: unpack it into a folder with their name';
  return files.includes(name)
    ? 'doesn’t say whose it is: put it into a folder with their name'
    : 'is neither a folder nor a zip';
}

/** `ada-commitment.ts`: whoever gathers files by hand puts the name before it. */
function namedByFile(given: string, files: readonly string[]): ReturnType<typeof readName> {
  const name = given.replace(/\.txt$/i, '');
  const file = files.find(
    (one) =>
      name.length > one.length + 1 &&
      /[ _-]/.test(name.at(-one.length - 1) ?? '') &&
      name.endsWith(one) &&
      !files.some((longer) => longer.length > one.length && name.endsWith(longer)),
  );
  const id = file === undefined ? '' : name.slice(0, -file.length).replace(/[ _-]+$/, '');
  return file === undefined || id === '' ? null : { id, name: id, file, at: null, order: 0, isLate: false };
}

/** Puts the attempts of each person together. Where others can't be told apart on every system, nobody knows which one counts. */
function together(placed: readonly Placed[], refused: readonly Refused[]): Roster {
  const people = new Map<string, Placed[]>();
  for (const one of placed) {
    const key = keyOf(one.id);
    people.set(key, [...(people.get(key) ?? []), one]);
  }
  const entrants: Entrant[] = [];
  const twins: Refused[] = [];
  for (const all of people.values()) {
    const attempts = all.sort((a, b) => (a.at ?? 0) - (b.at ?? 0) || a.order - b.order || compareTexts(a.name, b.name));
    const [{ id, person } = { id: '' }] = attempts;
    if (attempts.length > 1 && !attempts.every((one) => one.isNamed)) {
      twins.push(
        ...attempts.map(({ name }) => ({
          name,
          why: 'is there twice, as a folder and a zip or in upper and lower case: keep the one that counts',
        })),
      );
    } else {
      entrants.push({
        id,
        ...(person !== undefined && { name: person }),
        attempts: attempts.map(({ name, place, kind, file, at, isLate }) => ({
          name,
          place,
          kind,
          at,
          isLate,
          ...(file !== undefined && { file }),
        })),
      });
    }
  }
  return {
    entrants: entrants.sort((a, b) => compareTexts(a.id, b.id)),
    refused: [...refused, ...twins].sort((a, b) => compareTexts(a.name, b.name)),
  };
}

/** The same for names that can't be told apart on every system. */
export function keyOf(name: string): string {
  return name.normalize('NFC').toLowerCase();
}

interface Told {
  readonly name: string;
  readonly at: number | null;
}

/** What Gradescope tells of each folder; nothing where there is no such file, or another. */
async function readMetadata(file: string): Promise<ReadonlyMap<string, Told>> {
  const text = await textOf(file, METADATA_BYTES_MAX);
  if (text === null) return new Map();
  const { parse } = await import('yaml');
  try {
    const folders = parse(text) as Readonly<
      Record<
        string,
        { readonly ':submitters'?: readonly { readonly ':name'?: string | number }[]; readonly ':created_at'?: unknown }
      >
    >;
    return new Map(
      Object.entries(folders).map(([name, { ':submitters': people = [], ':created_at': at }]) => [
        name,
        {
          name: people.map((one) => String(one[':name'] ?? '')).join(' & '),
          at: typeof at === 'string' ? timeOf(at) : null,
        },
      ]),
    );
  } catch {
    return new Map();
  }
}

async function timestampIn(folder: string): Promise<number | null> {
  const names = (await readdir(folder, { withFileTypes: true }).catch(() => []))
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
  const texts = await Promise.all(
    [[], ...names.slice(0, 5).map((name) => [name])].map((path) =>
      textOf(join(folder, ...path, TIMESTAMP), TIMESTAMP_BYTES_MAX),
    ),
  );
  const times = texts.flatMap((text) => (text === null ? [] : (timeOf(text) ?? [])));
  return times.length > 0 ? Math.max(...times) : null;
}

async function textOf(file: string, bytesMax: number): Promise<string | null> {
  const found = await lstat(file).catch(() => null);
  return found?.isFile() && found.size <= bytesMax ? readFile(file, 'utf8').catch(() => null) : null;
}
