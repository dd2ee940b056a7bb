#!/usr/bin/env node
// Nothing else is imported before the version check, so that an old Node.js gets that far.
import { NODE_VERSION } from '../base/node-version.js';

if (Number.parseInt(process.versions.node, 10) >= NODE_VERSION) {
  const { start } = await import('./start.js');
  await start();
} else {
  process.stderr.write(
    `The grader needs Node.js ${NODE_VERSION} or later, but this is ${process.versions.node}. Install it from https://nodejs.org.\n`,
  );
  process.exitCode = 2;
}
