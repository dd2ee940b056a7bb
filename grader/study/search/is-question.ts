import { isJoiningWord, wordsOf } from '../words.ts';
import { isStopWord } from './terms.ts';

/** Whether the query reads as a sentence, unlike the names `raft vs paxos` and `difference between 2PC and Paxos`. */
export function isQuestion(query: string): boolean {
  return wordsOf(query).some((word) => isStopWord(word) && !isJoiningWord(word));
}

/** Drops an opening such as `what is a`, after which a name may follow. */
export function subjectOf(query: string): string {
  return query.replace(/^(what (is|are) (an? |the )?)?(difference between )?/i, '');
}
