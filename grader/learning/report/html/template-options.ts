/** Strict mode throws if a template uses a field that its view lacks. */
export const TEMPLATE_OPTIONS = { strict: true, preventIndent: true } as const;
