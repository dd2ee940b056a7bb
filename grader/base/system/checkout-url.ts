/** Defined by `bin/bundle.js`. */
declare const CHECKOUT_URL: string | undefined;

/** Returns the URL from which to resolve packages. A bundle in the temporary folder can't use its own location. */
export function checkoutUrl(): string {
  return typeof CHECKOUT_URL === 'string' ? CHECKOUT_URL : import.meta.url;
}
