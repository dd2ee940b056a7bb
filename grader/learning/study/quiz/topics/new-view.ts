import { shuffled, type Random } from '../../../../harness/kernel/random.ts';
import type { Answer, QuizQuestion, Witness } from '../question.ts';
import { range, sample } from '../sampling.ts';

// Castro & Liskov 1999, §4.4.

const BYZANTINE = 'S1';
const CORRECT_SENDERS = ['S3', 'S4'];
const SENDERS = [BYZANTINE, ...CORRECT_SENDERS];
const REQUESTS = ['A', 'B', 'C', 'D', 'E', 'F', 'G'];
const NULL_REQUEST = 'null';
const CHECKPOINT_INTERVAL = 4;
const OPEN_NUMBERS = 3;

interface Certificate {
  readonly seq: number;
  readonly view: number;
  readonly request: string;
  readonly senders: readonly string[];
}

interface Reports {
  /** The highest stable checkpoint. */
  readonly checkpoint: number;
  /** The senders that report the checkpoint before it. */
  readonly lagging: readonly string[];
  /** Ordered by number, and then by view. */
  readonly certificates: readonly Certificate[];
}

/** What must a view change carry over? */
export function newViewQuestion(random: Random): QuizQuestion {
  const reports = randomReports(random);
  const { checkpoint, lagging, certificates } = reports;
  const numbers = range(Math.max(...certificates.map(({ seq }) => seq)) - checkpoint).map((i) => checkpoint + 1 + i);
  const at = (number: number): readonly Certificate[] => certificates.filter(({ seq }) => seq === number);
  const options = [...certificates.map(({ request }) => request).sort(), NULL_REQUEST];
  const planWith = (choose: (rivals: readonly Certificate[]) => Certificate | undefined): Answer =>
    options.filter((option) => numbers.some((seq) => (choose(at(seq))?.request ?? NULL_REQUEST) === option));
  const key = planWith((rivals) => rivals.at(-1));
  const gap = numbers.find((seq) => at(seq).length === 0);
  const cell = (seq: number, sender: string): string => {
    const certificate = at(seq).find(({ senders }) => senders.includes(sender));
    return certificate ? `(${certificate.view}, ${certificate.request})` : '-';
  };
  return {
    setting: [
      'PBFT runs on four replicas, of which at most one is Byzantine. S3 is the primary of view 2, and builds its NEW-VIEW from exactly these three valid VIEW-CHANGE messages.',
      'Each column has a sender’s stable checkpoint, and all the prepared certificates that it reports, as (view, request). "null" is the request that does nothing.',
    ],
    figures: [
      {
        kind: 'table',
        columns: ['sender', ...SENDERS],
        rows: [
          [
            'checkpoint',
            ...SENDERS.map((sender) => String(checkpoint - (lagging.includes(sender) ? CHECKPOINT_INTERVAL : 0))),
          ],
          ...[checkpoint, ...numbers].map((seq) => [`number ${seq}`, ...SENDERS.map((sender) => cell(seq, sender))]),
        ],
      },
    ],
    prompt: 'Which requests get a pre-prepare in the NEW-VIEW?',
    form: { kind: 'several', options },
    key,
    witnesses: [
      ...certificates.map((one): Witness => ({ option: one.request, text: explainCertificate(one, reports) })),
      {
        option: NULL_REQUEST,
        text:
          gap === undefined
            ? 'No null request is needed: there is no gap between the highest checkpoint and the last certificate.'
            : `Number ${gap} gets the null request: it has no certificate, so nothing was committed there. Replicas execute in order, so a gap would block the later numbers.`,
      },
    ],
    misconceptions: [
      {
        answer: planWith((rivals) => rivals.toSorted((a, b) => a.senders.length - b.senders.length).at(-1)),
        text: 'Your answer takes the request with the most certificates. The highest view wins, however few report it.',
      },
      {
        answer: planWith((rivals) => rivals.find(({ senders }) => senders.length > 1)),
        text: 'Your answer trusts only what f + 1 senders report. A certificate has 2f + 1 signatures, so one report proves it.',
      },
      {
        answer: options.filter((option) => key.includes(option) || at(checkpoint)[0]?.request === option),
        text: 'Your answer includes a number that a stable checkpoint covers. The new view starts above the highest one.',
      },
      {
        answer: key.filter((option) => option !== NULL_REQUEST),
        text: 'Your answer leaves a gap. Requests must keep their numbers, so only a null request can close it.',
      },
    ],
    study: {
      lesson: 'view-change',
      card: 'two-view-change-messages-have-certificates-for-different-requests-at-one-sequence-number-which-wins',
    },
  };
}

function explainCertificate({ seq, view, request }: Certificate, { checkpoint, certificates }: Reports): string {
  if (seq <= checkpoint)
    return `${request} is left out: the stable checkpoint ${checkpoint} already includes its result, and a replica that is behind fetches that state.`;
  const newer = certificates.find((other) => other.seq === seq && other.view > view);
  return newer
    ? `${request} is left out: ${newer.request} has a certificate for number ${seq} from a higher view. If ${request} had been committed in view ${view}, view ${newer.view} would have kept it.`
    : `${request} keeps number ${seq}: no certificate for that number has a higher view. One report is enough, because a committed request may appear in only one.`;
}

/**
 * In view 0, only the Byzantine S1 and one correct sender prepared anything. View 1 began without that sender's report,
 * and S1 hid its certificates, so the numbers were free for other requests.
 */
function randomReports(random: Random): Reports {
  const checkpoint = CHECKPOINT_INTERVAL * random.between(1, 5);
  const requests = shuffled(REQUESTS, random);
  const preparedInView0 = [BYZANTINE, random.pick(CORRECT_SENDERS)];
  const lagging = sample(random, [BYZANTINE, random.pick(CORRECT_SENDERS)], random.between(0, 2));
  const open = range(OPEN_NUMBERS).flatMap((i) => {
    const seq = checkpoint + 1 + i;
    const newer = sample(random, SENDERS, random.pick(i === OPEN_NUMBERS - 1 ? [1, 1, 2] : [0, 0, 1, 2]));
    const older = sample(random, preparedInView0, random.between(0, 2)).filter((sender) => !newer.includes(sender));
    return [older, newer].map((senders, view) => ({ seq, view, senders }));
  });
  const certificates = [{ seq: checkpoint, view: 1, senders: lagging }, ...open]
    .filter(({ senders }) => senders.length > 0)
    .map((certificate, i) => ({ request: requests[i] ?? '', ...certificate }));
  return { checkpoint, lagging, certificates };
}
