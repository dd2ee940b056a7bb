/** Where storage is blocked, even naming `localStorage` or `sessionStorage` throws. */
export function tryOrNull<T>(access: () => T): T | null {
  try {
    return access();
  } catch {
    return null;
  }
}
