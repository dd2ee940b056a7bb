/** Browsers have it only on HTTPS and on localhost. */
const manager = navigator.storage as StorageManager | undefined;

/** Asks the browser not to clear the site's data when space runs low. Returns whether it agrees. */
export async function requestPersistence(): Promise<boolean> {
  return (await manager?.persist().catch(() => false)) ?? false;
}

export async function isPersistent(): Promise<boolean> {
  return (await manager?.persisted().catch(() => false)) ?? false;
}

/** Firefox would interrupt the learner with a question, so there only the button on the work page asks. */
export function requestPersistenceQuietly(): void {
  if (!navigator.userAgent.includes('Firefox/')) void requestPersistence();
}
