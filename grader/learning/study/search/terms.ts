import { stemmer } from 'stemmer';
import { wordsOf } from './words.ts';
import { VAGUE_WORDS } from './vague-words.ts';

/** Words that shape a question, but say nothing about its subject. */
export const STOP_WORDS: ReadonlySet<string> = new Set(
  wordsOf(`
    a about actually am an and any anything anyway are as at be because been being between but by can could d define
    definition did do does doing else even ever explain for from get gets getting go goes going got had happen
    happened happens has have having he her his how i if im in into is it its ive just ll m make makes may me mean
    meaning means meant might much must my need needed needs not of on or our please re really s shall she should
    simply so some someone something such t tell than that thats the their them then there theres these they thing
    things this those to us ve versus very vs want was way we were what whats when where whether which while who whose
    why will with would you your`),
);

/** Systems that people run, and name in questions that apply to any of them. */
const PRODUCTS = 'etcd ZooKeeper Consul CockroachDB TiKV';

/** Questions name them as a setting, and many entries take them for granted. */
const PROTOCOLS = 'consensus Raft Paxos PBFT Tendermint';

/** Nouns that may follow a name and only say what kind of thing it is: a gossip protocol is gossip. */
const CATEGORIES = `
  protocol algorithm mechanism method technique procedure process scheme extension optimization feature rule property
  guarantee condition theorem result problem model phase step message rpc request node server replica role number
  service system network database`;

/** What every design is expected to be, and so no part of its name. */
const QUALITIES =
  'distributed replicated scalable highly available fault tolerant reliable durable strongly consistent simple';

/** The forms that the stemmer doesn't connect, after their base form. */
const IRREGULAR_FORMS = `
  agree agreement, come came, throw threw thrown, break broke broken, big bigger biggest, choose chose chosen choice, decide decision,
  die dies died dying dead, fail failure failures, fall fell fallen, fast faster fastest, forget forgot forgotten,
  freeze froze frozen, high higher highest, hold held, index indices, keep kept, know knew known, large larger largest,
  lie lies lied lying liar liars, long longer longest, lose lost loss, old older oldest, add added adding,
  overwrite overwritten overwrote, prove proof proven, recover recovery, safe safer safest safety, see saw seen, send sent,
  slow slower slowest slowly, take took taken, write wrote written, determinism deterministic, expire expiry,
  cheap cheaper cheapest, quick quicker quickest, short shorter shortest, small smaller smallest, hear heard, win won,
  synchronous synchrony, asynchronous asynchrony, random randomly, few fewest, elect reelect reelected reelection, candidate candidacy`;

/** As a word of its own, `down` would mean a crash. */
const STEP_DOWN = /\bstep(?:s|ped|ping)?[\s-]+down\b/gi;

/** People often leave out the apostrophe. */
const NEGATED_VERB =
  /\b(?:(?:is|are|was|were|do|does|did|has|have|had|ca|wo|could|should|would|must|need)n['’]?t|cannot)\b/gi;

const baseForms = new Map(
  IRREGULAR_FORMS.split(',').flatMap((group) => {
    const [base = '', ...forms] = wordsOf(group);
    return forms.map((form) => [form, base] as const);
  }),
);

const stems = new Map<string, string>();
const vagueTerms = new Set(termsOf(VAGUE_WORDS));
const protocolTerms = new Set(termsOf(PROTOCOLS));
const categoryTerms = new Set(termsOf(CATEGORIES));
const qualityTerms = new Set(termsOf(QUALITIES));
const comparingTerms = new Set(termsOf('differ compare comparison diff'));
const defaultSettingTerms = new Set(termsOf('consensus Raft cluster protocol'));
const productTerms = new Set(termsOf(PRODUCTS));

/** Returns what all forms of a lowercase word have in common, in British and American spelling. */
export function stemOf(word: string): string {
  return stems.getOrInsertComputed(word, () =>
    stemmer(baseForms.get(word) ?? word.replace(/(?<=.{5})is(?=e|a|ing)/, 'iz')),
  );
}

export function isProduct(term: string): boolean {
  return productTerms.has(term);
}

export function isProtocol(term: string): boolean {
  return protocolTerms.has(term);
}

/** Whether an entry that names no setting is about this one. */
export function isDefaultSetting(term: string): boolean {
  return defaultSettingTerms.has(term);
}

export function isCategory(term: string): boolean {
  return categoryTerms.has(term);
}

/** Whether the term asks for a comparison, and so is no part of what is compared. */
export function isComparing(term: string): boolean {
  return comparingTerms.has(term);
}

export function isQuality(term: string): boolean {
  return qualityTerms.has(term);
}

export function isVague(term: string): boolean {
  return vagueTerms.has(term);
}

export function isStopWord(word: string): boolean {
  return STOP_WORDS.has(word);
}

/** Like `wordsOf`, but `steps down` is one word, and `doesn't` is `not`. */
export function searchWordsOf(text: string): readonly string[] {
  return wordsOf(text.replaceAll(STEP_DOWN, 'stepdown').replaceAll(NEGATED_VERB, 'not'));
}

/** Returns the stems of the words that carry the text's meaning. */
export function termsOf(text: string): readonly string[] {
  return searchWordsOf(text)
    .filter((word) => !isStopWord(word))
    .map(stemOf);
}

/** Returns a name, and then what remains without its category or protocol: `Raft's PreVote extension` is `PreVote`. */
export function shortFormsOf(name: readonly string[]): readonly (readonly string[])[] {
  const forms = isCategory(name.at(-1) ?? '') ? [name, name.slice(0, -1)] : [name];
  return [...forms, ...forms.map((form) => form.filter((term) => !isProtocol(term)))].filter(
    ({ length }) => length > 0,
  );
}
