import { onTestFinished } from 'vitest';
import { platform, type Platform } from '../base/system/platform.ts';

/** Makes this process behave as on another system until the test ends. */
export function stubPlatform(features: Partial<Platform>): void {
  const original = { ...platform };
  Object.assign(platform, features);
  onTestFinished(() => void Object.assign(platform, original));
}
