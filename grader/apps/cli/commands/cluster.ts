import { randomInt } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { clusterLines, exitCodeOfCluster, statusLine } from '../../processes/cluster/cluster-lines.ts';
import { planFaults } from '../../processes/cluster/nemesis.ts';
import { parseNodeCommand } from '../../processes/cluster/node-process.ts';
import { runCluster, type ClusterResult, type ClusterSettings } from '../../processes/cluster/run-cluster.ts';
import { nodeNames } from '../../processes/cluster/server-group.ts';
import { chooseStoreTiming } from '../../processes/interactive/store-timing.ts';
import { realTime, type SlowClock } from '../../processes/real-time.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { platform } from '../../../base/system/platform.ts';
import { hashSubmission } from '../../../learning/progress/changed-files.ts';
import { UsageError, requireInteger } from '../../../base/usage-error.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { SEED_MAX } from '../../../base/seed.ts';
import { taskArgument } from '../options.ts';
import { compileTaskNode, describeOwnCode, requireWrittenServer, type TaskNode } from '../actions/compile-task-node.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import type { InferredOptionTypes } from 'yargs';
import { defaultClusterLimits } from '../../processes/cluster/process-cluster.ts';
import { DEFAULT_SERVER_COUNT, openStoreFolder } from '../../processes/interactive/store-folder.ts';
import { describeReplacedSolutions } from '../../../learning/report/views/view.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { useStore } from '../actions/use-store.ts';
import { parseSeed } from '../../../grading/pipeline/suite-options.ts';

const NON_TTY_STATUS_INTERVAL_MS = 5000;
/** Heap limit of each node process. */
const NODE_MB_MAX = 512;
const RUNS_MAX = 100_000;
const OPERATIONS_MAX = 1_000_000;

const defaults = { nodes: 5, time: 20, keys: 4, rate: 100 } as const;
const WORKLOAD_OPTIONS = ['time', 'clients', 'keys', 'rate', 'operations'] as const;

const clusterOptions = {
  interactive: { type: 'boolean', describe: 'Use the store yourself: type or pipe in requests and faults' },
  reference: { type: 'boolean', describe: 'Run the reference solution instead of your code' },
  data: {
    type: 'string',
    requiresArg: true,
    describe: "With --interactive: keep the store's values in this folder (default: a new one in .grade/cluster)",
  },
  nodes: {
    type: 'number',
    requiresArg: true,
    describe: `Number of node processes (default: ${defaults.nodes}, or ${DEFAULT_SERVER_COUNT} with --interactive)`,
  },
  time: {
    type: 'number',
    requiresArg: true,
    defaultDescription: String(defaults.time),
    describe: 'Duration of the workload, in seconds',
  },
  clients: {
    type: 'number',
    requiresArg: true,
    describe: 'Number of clients, at least one per node (default: two per node)',
  },
  keys: {
    type: 'number',
    requiresArg: true,
    defaultDescription: String(defaults.keys),
    describe: 'Number of keys in use at a time',
  },
  rate: {
    type: 'number',
    requiresArg: true,
    defaultDescription: String(defaults.rate),
    describe: 'Total operations per second',
  },
  seed: {
    type: 'number',
    requiresArg: true,
    describe: 'Seed for faults, message loss and requests (default: random, and printed)',
  },
  faults: {
    type: 'boolean',
    default: true,
    describe:
      'Kill, pause and partition nodes, and restart them all at the end; --no-faults disables this, but messages between nodes are still delayed, and 1% are lost',
  },
  operations: { type: 'number', requiresArg: true, describe: 'Stop after starting this many operations' },
  bin: {
    type: 'string',
    requiresArg: true,
    describe:
      "Command that starts a Maelstrom node, used instead of a task. It must store durable state in its working directory. Maelstrom's services (lin-kv, seq-kv, lww-kv, lin-tso) are not provided",
  },
} as const;

type ClusterArguments = InferredOptionTypes<typeof clusterOptions> & { readonly task: string | undefined };

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'cluster [task]',
    'Run your store as real processes: use it at a prompt, or test it under faults',
    (command) =>
      command
        .positional('task', taskArgument)
        .options(clusterOptions)
        .epilogue(
          'With --interactive, the exit code is 1 after a wrong result, a crash or a stall. It is 2 if a piped ' +
            'line was mistyped or refused. A request is retried for 15 seconds, or for 2 without a majority. ' +
            'Before changed code opens a store, the store is copied to its subfolder after-session-<n>, which ' +
            '--data also accepts.\n\n' +
            'At a --bin prompt, `leader` is the node that answered last. A write with an unknown outcome is not retried.',
        )
        .example([
          ['$0 cluster task-10 --interactive', 'Store values, and kill servers yourself'],
          ['$0 cluster task-10 --interactive --reference', 'Try the store before you have written it'],
          ['$0 cluster task-10', 'Test five nodes for twenty seconds'],
          ['$0 cluster task-10 --seed 7 --time 60', 'Inject the faults of seed 7 for a minute'],
          ['$0 cluster --bin "python3 kv.py"', "Test any program that implements Maelstrom's lin-kv workload"],
        ]),
    async (args) => {
      if (args.task !== undefined && args.bin !== undefined)
        throw new UsageError('Name a task or a program, not both. With --bin, no task is used.');
      validateOptions(args);
      const node = args.bin === undefined ? await compileTaskNode(context, 'cluster', args) : undefined;
      if (node === null) return finish(exitCodes.notLoaded);
      try {
        const seed = parseSeed(args.seed) ?? randomInt(SEED_MAX);
        const command = node ? taskCommand(context, node, seed) : programCommand(context, args.bin ?? '');
        finish(await (args.interactive ? runInteractively : runWorkload)(context, args, { seed, command }, node));
      } finally {
        node?.remove();
      }
    },
  );

function validateOptions(args: ClusterArguments): void {
  if (args.nodes !== undefined) requireInteger('--nodes', args.nodes, 1, 25);
  if (args.reference && args.bin !== undefined)
    throw new UsageError('--bin and --reference both choose the program. Use only one of them.');
  if (args.data !== undefined && !args.interactive)
    throw new UsageError('--data needs --interactive. The automatic test always starts with an empty store.');
  if (args.data === '' || Array.isArray(args.data))
    throw new UsageError('--data needs one folder, such as --data ../store.');
  const unused = WORKLOAD_OPTIONS.find((name) => args[name] !== undefined);
  if (args.interactive && unused !== undefined)
    throw new UsageError(`--${unused} is for the automatic test. With --interactive, you send the requests yourself.`);
}

type Program = Pick<ClusterSettings, 'command' | 'seed'>;

function taskCommand(
  { toolkit }: CommandContext,
  { compiledCode }: TaskNode,
  seed: number,
  clock?: SlowClock,
): Program['command'] {
  return (_id, dir) => ({
    program: process.execPath,
    args: [
      `--max-old-space-size=${NODE_MB_MAX}`,
      toolkit.node,
      JSON.stringify({ compiledCode, settings: { dir, keepsDisk: true, seed, clock } }),
    ],
  });
}

function programCommand({ cwd }: CommandContext, bin: string): Program['command'] {
  const command = parseNodeCommand(bin, cwd);
  if (!command) throw new UsageError(`--bin '${bin}' has a quotation mark that isn't closed.`);
  return () => command;
}

async function runInteractively(
  context: CommandContext,
  { data, nodes }: ClusterArguments,
  program: Program,
  node?: TaskNode,
): Promise<ExitCode> {
  if (node) requireWrittenServer(node);
  const folder = data === undefined ? createRunFolder(context.root) : resolve(context.cwd, data);
  const isReference = node?.task.isReference === true;
  const task = node && `${shortId(node.task.id)}${isReference ? ' --reference' : ''}`;
  const store = openStoreFolder(
    folder,
    task ?? '--bin',
    nodes,
    node && !isReference ? await hashSubmission(node.task) : undefined,
  );
  const { slowdown, limits } = chooseStoreTiming(store.largestFileBytes);
  const settings = {
    ...defaultClusterLimits,
    ...program,
    ...(node && {
      ...limits,
      command: taskCommand(context, node, program.seed, { slowdown, originMs: realTime.now() }),
    }),
    folder,
    nodes: nodeNames(store.nodes),
  };
  const introduction = node ? describeOwnCode(node) : [];
  try {
    return await interruptible((signal) =>
      useStore(context, { settings, store, task, isReference, introduction }, signal),
    );
  } finally {
    store.close();
  }
}

function runWorkload(
  context: CommandContext,
  args: ClusterArguments,
  program: Program,
  node?: TaskNode,
): Promise<ExitCode> {
  const nodes = nodeNames(args.nodes ?? defaults.nodes);
  const forMs = requireInteger('--time', args.time ?? defaults.time, 1, 3600) * 1000;
  const settings = {
    ...defaultClusterLimits,
    ...program,
    nodes,
    clients: requireInteger('--clients', args.clients ?? 2 * nodes.length, nodes.length, 500),
    keys: requireInteger('--keys', args.keys ?? defaults.keys, 1, 1000),
    rate: requireInteger('--rate', args.rate ?? defaults.rate, 1, 2000),
    forMs,
    operationsMax: requireInteger('--operations', args.operations ?? OPERATIONS_MAX, 1, OPERATIONS_MAX),
    plan: args.faults ? planFaults(program.seed, nodes, forMs) : [],
    testsDurability: args.faults,
    folder: createRunFolder(context.root),
  };
  if (node?.task.isReference) for (const line of describeOwnCode(node)) context.terminal.note(line);
  for (const notice of describeReplacedSolutions(node ?? {})) context.terminal.note(notice);
  return runAndReport(context, settings);
}

async function runAndReport({ root, terminal }: CommandContext, settings: ClusterSettings): Promise<ExitCode> {
  const { nodes, clients, seed, forMs, folder } = settings;
  terminal.note(
    `${nodes.length} nodes, ${clients} clients, ${forMs / 1000} seconds, seed ${seed} (repeat these faults with --seed ${seed})`,
  );
  if (!settings.testsDurability)
    terminal.note('No faults are planned, but 1% of messages between nodes are still lost.');
  else if (!platform.hasProcessGroups) terminal.note('On Windows, nodes are killed and partitioned, but not paused.');
  let printedAtMs = 0;
  let result: ClusterResult;
  try {
    result = await interruptible((signal) =>
      runCluster(settings, {
        signal,
        onStatus: (status) => {
          terminal.status(statusLine(status));
          if (process.stderr.isTTY || status.atMs - printedAtMs < NON_TTY_STATUS_INTERVAL_MS) return;
          printedAtMs = status.atMs;
          terminal.note(statusLine(status));
        },
      }),
    );
  } finally {
    terminal.status(null);
  }
  terminal.print(clusterLines(result, relative(root, folder).replaceAll('\\', '/'), terminal));
  return exitCodeOfCluster(result);
}

/** Creates the lowest-numbered unused run folder. `mkdir` is atomic, so concurrent commands get different folders. */
function createRunFolder(root: string): string {
  const parent = join(root, '.grade', 'cluster');
  mkdirSync(parent, { recursive: true });
  for (let run = 1; run <= RUNS_MAX; run++) {
    const folder = resolve(parent, String(run));
    try {
      mkdirSync(folder);
      return folder;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
  throw new UsageError(`There are ${RUNS_MAX} runs in ${parent}; remove some of them.`);
}
