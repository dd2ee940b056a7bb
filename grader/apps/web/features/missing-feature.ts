/** A feature of JavaScript that the learner's code has used, and that this browser lacks. */
export interface MissingFeature {
  /** For example, `Iterator.concat`. */
  readonly name: string;
  /** Where it is used, if that is known. The file may be an earlier task's. */
  readonly file?: string;
  readonly line?: number;
}

/** This browser can't run the code, so there is no verdict. The message is for the learner. */
export class MissingFeatureError extends Error {}

export function missingFeatureError({ name, file = 'your code', line }: MissingFeature): MissingFeatureError {
  const usedBy = line === undefined ? file : `line ${line} of ${file}`;
  const advice = 'Use a newer or different browser, grade in the terminal, or write the code without it.';
  return browserLacks(`${name}, which ${usedBy} uses`, advice);
}

export function browserLacks(feature: string, advice: string): MissingFeatureError {
  return new MissingFeatureError(`This browser lacks ${feature}. That is no mistake in your code. ${advice}`);
}
