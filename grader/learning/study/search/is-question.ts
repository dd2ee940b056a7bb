import { isJoiningWord, wordsOf } from './words.ts';
import { isStopWord, searchWordsOf, termsOf } from './terms.ts';

const NAME_TERMS_MAX = 3;
/** Asks for a reason, a condition, an amount or a yes or no. */
const OTHER_QUESTION =
  /^\W*(?:is|are|do|does)\b|\b(?:why|when|where|who|which|can|should|must|if|happens?|into|how (?:many|much|long|often|to|do (?:i|you|we)))\b/i;

/** Whether a definition can be the answer, as for `quorum`, `what is a quorum` and `how does Paxos work`. */
export function asksForDefinition(query: string): boolean {
  if (searchWordsOf(query).includes('not')) return false;
  return !OTHER_QUESTION.test(query.replace(/^\W*can you\b/i, '')) && termsOf(query).length <= NAME_TERMS_MAX;
}

/** Whether the query reads as a sentence, unlike the names `raft vs paxos` and `difference between 2PC and Paxos`. */
export function isQuestion(query: string): boolean {
  return wordsOf(query).some((word) => isStopWord(word) && !isJoiningWord(word));
}

/** Drops an opening such as `what is a`, after which a name may follow. */
export function subjectOf(query: string): string {
  return query.replace(/^(what (is|are) (an? |the )?)?(difference between )?/i, '');
}
