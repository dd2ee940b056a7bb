/**
 * Decodes UTF-8, or the encoding that a byte order mark names, and drops the mark. An invalid byte becomes U+FFFD, and
 * doesn't affect the rest.
 */
export { legacyHookDecode as decodeText } from '@exodus/bytes/encoding-lite.js';
