import type { CompiledNodeCode } from './host-in-realm.ts';
import { runTaskNode, type NodeSettings } from './run-node.ts';

/**
 * The entry point of each node process in `grade cluster`. Its only argument is JSON with the compiled code to run
 * (`held`) and the settings.
 */
const { held, settings } = JSON.parse(process.argv[2] ?? '') as {
  readonly held: CompiledNodeCode;
  readonly settings: NodeSettings;
};
process.exit(await runTaskNode(held, settings));
