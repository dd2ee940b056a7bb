/** A mistake in a hidden suite. The message says where it is and how to correct it. */
export class SuiteError extends Error {}
