import type { Random } from '../../../../harness/kernel/random.ts';
import { formatList } from '../../../../base/text/grammar.ts';
import type { Answer, QuizQuestion, Study, TableFigure } from '../question.ts';
import { sample } from '../sampling.ts';

// Castro & Liskov 1999, §4.2. With four replicas, a majority would happen to be a quorum.

const REPLICAS = ['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7'];
const QUORUM = 5;
const VIEW = 1;
const PRIMARY = 'S2';
const OBSERVER = 'S3';
const LESSON = 'task-17-pbft';
const ASSUMPTIONS =
  'All signatures and pre-prepares are valid, and all numbers are between the watermarks. A signer is listed once for each copy that arrived.';

type Phase = 'prepare' | 'commit';

/** Copies of one message. */
interface Votes {
  readonly phase: Phase;
  readonly view: number;
  readonly digest: string;
  readonly signers: readonly string[];
}

interface Slot {
  readonly seq: string;
  readonly digest: string;
  readonly hasPrePrepare: boolean;
  readonly votes: readonly Votes[];
}

const MISTAKES = {
  majority:
    'Your answer fits a majority, 4 of 7. Two majorities may share only a Byzantine replica, so a quorum is 2f + 1 = 5.',
  duplicates: 'Your answer counts a signer twice. One Byzantine replica could then fill a quorum alone.',
  anyView:
    'Your answer counts a vote from another view. A correct replica may vote for different requests in different views.',
  anyDigest: 'Your answer counts a vote with another digest. That is a vote for a different request.',
  primaryPrepare:
    'Your answer counts the primary’s prepare. Its pre-prepare is already its vote, so it would vote twice.',
  extraPrepare:
    'Your answer fits 2f + 1 prepares. The pre-prepare is the primary’s vote, so 2f backups complete the quorum.',
  commitsAlone: 'Your answer fits the commits alone. A replica must also have prepared the request itself.',
  noPrimaryCommit: 'Your answer leaves out the primary’s commit. Unlike its prepare, its commit counts.',
};
type Mistake = keyof typeof MISTAKES;

const COUNTING_MISTAKES: readonly Mistake[] = ['majority', 'duplicates', 'anyView', 'anyDigest'];

/** Which requests has this replica prepared? */
export function preparedQuestion(random: Random): QuizQuestion {
  return questionAbout(randomSlots(random, 'prepare'), 'prepare', ['primaryPrepare', 'extraPrepare']);
}

/** Which requests are committed at this replica? */
export function committedQuestion(random: Random): QuizQuestion {
  return questionAbout(randomSlots(random, 'commit'), 'commit', ['commitsAlone', 'noPrimaryCommit']);
}

function questionAbout(slots: readonly Slot[], phase: Phase, mistakes: readonly Mistake[]): QuizQuestion {
  const isCommit = phase === 'commit';
  const answerWith = (mistake?: Mistake): Answer =>
    slots.filter((slot) => (isCommit ? isCommitted : isPrepared)(slot, mistake)).map(({ seq }) => seq);
  const study: Study = {
    lesson: LESSON,
    card: isCommit ? 'what-does-each-of-the-three-phases-give' : 'why-3f-1-replicas-and-quorums-of-2f-1',
  };
  return {
    setting: [
      `PBFT runs on seven replicas, of which at most f = 2 are Byzantine. ${OBSERVER} is a correct backup in view ${VIEW}, whose primary is ${PRIMARY}. These are all the ${isCommit ? 'messages' : 'pre-prepares and prepares'} that it has sent or received for three sequence numbers, one table for each. A label such as (${VIEW}, A) means view ${VIEW} and digest A.`,
    ],
    assumptions: ASSUMPTIONS,
    figures: slots.map(slotFigure),
    prompt: isCommit
      ? `Which numbers are committed at ${OBSERVER} (committed-local), whether or not it can execute them yet?`
      : `Which numbers has ${OBSERVER} prepared in view ${VIEW}?`,
    form: { kind: 'several', options: slots.map(({ seq }) => seq) },
    key: answerWith(),
    witnesses: [
      {
        text: isCommit
          ? 'A replica must have prepared the request, and have matching commits from 2f + 1 = 5 replicas, which may include itself and the primary. Then f + 1 correct replicas have prepared it, so every view change learns of it.'
          : 'A replica needs the pre-prepare, and matching prepares from 2f = 4 backups, which may include itself. With the primary they are 5 of 7, and any two such quorums share a correct replica.',
      },
      ...slots.map((slot) => ({ option: slot.seq, text: isCommit ? explainCommitted(slot) : explainPrepared(slot) })),
    ],
    misconceptions: [...COUNTING_MISTAKES, ...mistakes].map((mistake) => ({
      answer: answerWith(mistake),
      text: MISTAKES[mistake],
    })),
    study,
  };
}

function countedSigners(slot: Slot, phase: Phase, mistake?: Mistake): readonly string[] {
  const countsPrimary = phase === 'prepare' ? mistake === 'primaryPrepare' : mistake !== 'noPrimaryCommit';
  const signers = slot.votes
    .filter((votes) => votes.phase === phase)
    .filter(({ view }) => view === VIEW || mistake === 'anyView')
    .filter(({ digest }) => digest === slot.digest || mistake === 'anyDigest')
    .flatMap((votes) => votes.signers.filter((signer) => signer !== PRIMARY || countsPrimary));
  return mistake === 'duplicates' ? signers : [...new Set(signers)];
}

function quorumWith(mistake?: Mistake): number {
  return mistake === 'majority' ? QUORUM - 1 : QUORUM;
}

function isPrepared(slot: Slot, mistake?: Mistake): boolean {
  const needed = mistake === 'extraPrepare' ? QUORUM : quorumWith(mistake) - 1;
  return slot.hasPrePrepare && countedSigners(slot, 'prepare', mistake).length >= needed;
}

function isCommitted(slot: Slot, mistake?: Mistake): boolean {
  const hasQuorum = countedSigners(slot, 'commit', mistake).length >= quorumWith(mistake);
  return hasQuorum && (mistake === 'commitsAlone' || isPrepared(slot, mistake));
}

function explainPrepared(slot: Slot): string {
  const reason = slot.hasPrePrepare
    ? describeCount(slot, 'prepare')
    : `${OBSERVER} lacks the pre-prepare, and no number of prepares replaces it.`;
  return `Number ${slot.seq} is ${isPrepared(slot) ? '' : 'not '}prepared: ${reason}`;
}

function explainCommitted(slot: Slot): string {
  if (!isPrepared(slot))
    return `${explainPrepared(slot)} So it is not committed at ${OBSERVER}, whatever the commits say.`;
  return `Number ${slot.seq} is prepared${isCommitted(slot) ? ' and' : ', but not'} committed: ${describeCount(slot, 'commit')}`;
}

function describeCount(slot: Slot, phase: Phase): string {
  const counted = countedSigners(slot, phase);
  const ignored = slot.votes
    .filter((votes) => votes.phase === phase)
    .flatMap(({ view, digest, signers }) =>
      signers.flatMap((signer, i) => {
        if (view !== VIEW) return `${signer}'s vote in view ${view}`;
        if (digest !== slot.digest) return `${signer}'s vote for ${digest}`;
        if (!counted.includes(signer)) return `the prepare of the primary, ${signer}`;
        return signers.indexOf(signer) < i ? `${signer}'s second copy` : [];
      }),
    );
  const count = `it has ${counted.length} of the ${phase === 'prepare' ? QUORUM - 1 : QUORUM} ${phase}s needed, from ${formatList(counted)}.`;
  return ignored.length === 0 ? count : `${count} Not counted: ${ignored.join('; ')}.`;
}

function slotFigure({ seq, digest, hasPrePrepare, votes }: Slot): TableFigure {
  return {
    kind: 'table',
    columns: [`number ${seq}`, 'signed by'],
    rows: [
      ...(hasPrePrepare ? [[`pre-prepare (${VIEW}, ${digest})`, PRIMARY]] : []),
      ...votes.map((one) => [`${one.phase} (${one.view}, ${one.digest})`, one.signers.join(' ')]),
    ],
  };
}

/**
 * Only the primary and one backup are Byzantine. The other replicas have all prepared each request, but some of their
 * messages to the observer were lost or duplicated. Each count is a quorum, or one short.
 */
function randomSlots(random: Random, askedPhase: Phase): readonly Slot[] {
  const byzantine = random.pick(REPLICAS.slice(3));
  const drawVotes = (phase: Phase, digest: string, hasOwnVote: boolean): readonly Votes[] => {
    const isAsked = phase === askedPhase;
    const addsDecoy = (): boolean => isAsked && random.chance(0.45);
    const count = (phase === 'prepare' ? QUORUM - 1 : QUORUM) - Number(random.chance(isAsked ? 0.45 : 0.2));
    const excluded = [OBSERVER, byzantine, ...(phase === 'prepare' ? [PRIMARY] : [])];
    const others = sample(
      random,
      REPLICAS.filter((name) => !excluded.includes(name)),
      count - Number(hasOwnVote),
    );
    const signers = [
      ...others,
      ...(hasOwnVote ? [OBSERVER] : []),
      ...(addsDecoy() ? [random.pick(others)] : []),
      ...(phase === 'prepare' && addsDecoy() ? [PRIMARY] : []),
    ].sort();
    return [
      { phase, view: VIEW, digest, signers },
      ...(addsDecoy() ? [{ phase, view: VIEW - 1, digest, signers: [byzantine] }] : []),
      ...(addsDecoy() ? [{ phase, view: VIEW, digest: 'X', signers: [byzantine] }] : []),
    ];
  };
  return ['A', 'B', 'C'].map((digest, i) => {
    const hasPrePrepare = random.chance(0.85);
    const slot = { seq: String(i + 1), digest, hasPrePrepare, votes: drawVotes('prepare', digest, hasPrePrepare) };
    if (askedPhase === 'prepare') return slot;
    return { ...slot, votes: [...slot.votes, ...drawVotes('commit', digest, isPrepared(slot))] };
  });
}
