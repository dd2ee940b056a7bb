/** A part of a sentence. A page moves a list to the next line as a whole. */
export interface TextPiece {
  readonly text: string;
  readonly isList: boolean;
}

/** A short list such as the log `[1 1 2]`, with the punctuation that touches it. A long one may wrap. */
const SHORT_LIST = /([({]*\[[^[\]\s]{1,20} [^[\]\n]{1,30}\][)},.;]*)/;

export function piecesOf(text: string): readonly TextPiece[] {
  return text.split(SHORT_LIST).flatMap((piece, i) => (piece === '' ? [] : { text: piece, isList: i % 2 === 1 }));
}
