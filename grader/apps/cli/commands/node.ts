import { randomInt } from 'node:crypto';
import { resolve } from 'node:path';
import { nodeFolder, runTaskNode } from '../../processes/run-node.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { SEED_MAX } from '../../../base/seed.ts';
import { taskArgument } from '../options.ts';
import { compileTaskNode } from '../actions/compile-task-node.ts';
import type { AddCommand } from '../command-context.ts';
import { describeReplacedSolutions } from '../../../learning/report/views/view.ts';
import { parseSeed } from '../../../grading/pipeline/suite-options.ts';

const help =
  'Maelstrom is Jepsen\'s tool for testing servers under faults. The node uses its protocol: one JSON message per line, with logs on standard error. With Maelstrom unpacked beside the workbook, and Java installed:\n\n  ./maelstrom test -w lin-kv --bin node_modules/.bin/grade --time-limit 60 --node-count 5 --concurrency 2n --nemesis partition -- node task-10\n\n`npx grade cluster` runs a similar test without Maelstrom or Java. To try the node manually, type:\n\n  {"src":"c1","dest":"n1","body":{"type":"init","msg_id":1,"node_id":"n1","node_ids":["n1"]}}\n  {"src":"c1","dest":"n1","body":{"type":"write","msg_id":2,"key":0,"value":7}}';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'node [task]',
    "Run a task's node as a Maelstrom process on standard input and output",
    (command) =>
      command
        .positional('task', taskArgument)
        .option('dir', {
          type: 'string',
          requiresArg: true,
          describe: 'Folder for durable state; reuse it to resume after a restart (default: start with empty state)',
        })
        .option('seed', {
          type: 'number',
          requiresArg: true,
          describe: "Seed for the node's random numbers (default: random)",
        })
        .example([
          ['$0 node task-10', 'Start one server and type messages to it'],
          ['$0 node task-10 --dir .grade/mine', "Keep the server's state across restarts"],
        ])
        .epilogue(help),
    async (args) => {
      const seed = parseSeed(args.seed) ?? randomInt(SEED_MAX);
      const prepared = await compileTaskNode(context, 'node', args);
      if (!prepared) return finish(exitCodes.notLoaded);
      for (const notice of describeReplacedSolutions(prepared)) context.terminal.note(notice);
      if (process.stdin.isTTY)
        context.terminal.note(
          'Waiting for JSON messages, one per line, starting with init. Ctrl-D exits. See `npx grade node --help` for examples.',
        );
      const settings = {
        dir: args.dir === undefined ? nodeFolder(context.root) : resolve(context.cwd, args.dir),
        // Existing disk contents are reused only with `--dir`.
        keepsDisk: args.dir !== undefined,
        seed,
      };
      // The compiled files are removed once the code has loaded.
      finish(await runTaskNode(prepared.compiledCode, settings, prepared.remove));
    },
  );
