import { runTaskNode, type CompiledNodeCode, type NodeSettings } from './run-node.ts';

/**
 * The entry point of each node process in `grade cluster`. Its only argument is JSON with the compiled code to run
 * and the settings.
 */
const { compiledCode, settings } = JSON.parse(process.argv[2] ?? '') as {
  readonly compiledCode: CompiledNodeCode;
  readonly settings: NodeSettings;
};
process.exit(await runTaskNode(compiledCode, settings));
