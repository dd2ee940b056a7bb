import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import glob from 'fast-glob';
import { defineConfig } from 'oxlint';
import { folderOverrides } from './.oxlint.folders.mjs';

/** What typescript-eslint calls its strict rules with types. */
const strict = [
  'await-thenable',
  'ban-ts-comment',
  'no-array-delete',
  'no-base-to-string',
  'no-deprecated',
  'no-duplicate-enum-values',
  'no-duplicate-type-constituents',
  'no-dynamic-delete',
  'no-empty-object-type',
  'no-explicit-any',
  'no-extra-non-null-assertion',
  'no-extraneous-class',
  'no-floating-promises',
  'no-for-in-array',
  'no-generated-empty-object-type',
  'no-implied-eval',
  'no-invalid-void-type',
  'no-meaningless-void-operator',
  'no-misused-new',
  'no-misused-promises',
  'no-misused-spread',
  'no-mixed-enums',
  'no-namespace',
  'no-non-null-asserted-nullish-coalescing',
  'no-non-null-asserted-optional-chain',
  'no-non-null-assertion',
  'no-redundant-type-constituents',
  'no-require-imports',
  'no-this-alias',
  'no-unnecessary-boolean-literal-compare',
  'no-unnecessary-condition',
  'no-unnecessary-template-expression',
  'no-unnecessary-type-arguments',
  'no-unnecessary-type-assertion',
  'no-unnecessary-type-constraint',
  'no-unnecessary-type-conversion',
  'no-unnecessary-type-parameters',
  'no-unsafe-argument',
  'no-unsafe-assignment',
  'no-unsafe-call',
  'no-unsafe-declaration-merging',
  'no-unsafe-enum-comparison',
  'no-unsafe-function-type',
  'no-unsafe-member-access',
  'no-unsafe-return',
  'no-unsafe-unary-minus',
  'no-useless-default-assignment',
  'no-wrapper-object-types',
  'prefer-as-const',
  'prefer-literal-enum-member',
  'prefer-namespace-keyword',
  'prefer-promise-reject-errors',
  'prefer-reduce-type-parameter',
  'prefer-return-this-type',
  'related-getter-setter-pairs',
  'require-await',
  'triple-slash-reference',
  'unbound-method',
  'unified-signatures',
  'use-unknown-in-catch-callback-variable',
];

/** These files may import from any layer. */
const testFiles = ['grader/**/*.test.ts', 'grader/tools/**', 'grader/**/testing/**'];

/** The files that learners edit. Any other file under `tasks/` may be a helper of a suite. */
const learnerFiles = glob.sync('tasks/**/task.json', { cwd: import.meta.dirname }).flatMap((path) => {
  // A task.json that doesn't parse is reported by the grader.
  const [, file] = /"file"\s*:\s*"([^"]+)"/.exec(readFileSync(new URL(path, import.meta.url), 'utf8')) ?? [];
  return file === undefined ? [] : [posix.join(posix.dirname(path), file)];
});

function noImport(regex, message) {
  return { 'no-restricted-imports': ['error', { patterns: [{ regex, message }] }] };
}

/** Where several overrides set a rule for a file, the last one counts. */
export default defineConfig({
  options: { typeAware: true },
  ignorePatterns: ['**/*.js', '**/*.cjs', '**/*.mjs', '.grade/**'],
  plugins: ['typescript', 'import'],
  // Only what is listed.
  categories: { correctness: 'off' },
  rules: {
    ...Object.fromEntries(strict.map((rule) => [`typescript/${rule}`, 'error'])),
    'no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'no-var': 'error',
    'prefer-const': 'error',
    'prefer-rest-params': 'error',
    'prefer-spread': 'error',
    'typescript/restrict-plus-operands': [
      'error',
      { allowAny: false, allowBoolean: false, allowNullish: false, allowNumberAndString: false, allowRegExp: false },
    ],
    'typescript/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
    'typescript/return-await': ['error', 'error-handling-correctness-only'],
  },
  overrides: [
    ...folderOverrides(),
    {
      files: ['grader/{harness,explain,protocols}/**/*.ts'],
      rules: {
        // No wall clock and no unseeded randomness below the command line.
        'no-restricted-properties': [
          'error',
          { object: 'Date', property: 'now' },
          { object: 'Math', property: 'random' },
          { object: 'performance', property: 'now' },
          { object: 'process', property: 'hrtime' },
        ],
        'no-restricted-globals': ['error', 'setTimeout', 'setInterval', 'setImmediate'],
      },
    },
    {
      files: ['grader/harness/cluster/guard.ts'],
      rules: { 'no-restricted-properties': 'off', 'no-restricted-globals': 'off' },
    },
    {
      files: testFiles,
      rules: {
        'no-restricted-imports': 'off',
        'no-restricted-properties': 'off',
        'no-restricted-globals': 'off',
        // Tests imitate careless submissions.
        'typescript/require-await': 'off',
        'typescript/no-extraneous-class': 'off',
        'typescript/no-unnecessary-type-assertion': 'off',
        'typescript/no-unnecessary-condition': 'off',
      },
    },
    {
      files: [...learnerFiles, 'tasks/**/contract.ts', 'solutions/**/*.ts'],
      rules: {
        ...noImport('^([^#]|#harness/|#mistake$)', 'A part imports its contract and #harness, nothing else.'),
        // A starter's bodies are not written yet, and async parts may await nothing.
        'typescript/require-await': 'off',
        'no-unused-vars': ['error', { args: 'none' }],
      },
    },
    {
      files: ['solutions/**/*mutants.ts'],
      rules: noImport('^([^#]|#harness/)', 'Mutants import #mistake, #harness and their contract, nothing else.'),
    },
    // The starter supplies this type, and the learner's code uses it.
    {
      files: ['tasks/task-04-state-machine/*.ts'],
      rules: { 'no-unused-vars': ['error', { args: 'none', varsIgnorePattern: '^Store$' }] },
    },
    // These designs stay as they were measured.
    {
      files: ['solutions/**/real-bugs/*.ts'],
      rules: { 'typescript/no-dynamic-delete': 'off', 'typescript/no-unnecessary-condition': 'off' },
    },
    // This starter leaves the fields of its state to the learner.
    { files: ['tasks/electives/whole-raft/whole-raft.ts'], rules: { 'typescript/no-empty-object-type': 'off' } },
    // A handler that may return a value may also be declared `void`.
    { files: ['tasks/**/contract.ts'], rules: { 'typescript/no-invalid-void-type': 'off' } },
    {
      files: ['tasks/**/mistakes/*.ts', 'tasks/shared-mistakes/*.ts'],
      rules: {
        'no-restricted-imports': [
          'error',
          {
            patterns: [
              { regex: '^([^#]|#harness|#tasks/)', message: 'A mistake imports types of #mistake, nothing else.' },
              {
                regex: '^#mistake$',
                allowTypeImports: true,
                message: 'Write `import type`: nothing of #mistake is there at run time.',
              },
            ],
          },
        ],
      },
    },
    {
      files: ['tasks/**/hidden/*.ts'],
      rules: noImport(
        '^([^#.]|#harness$|#mistake$|([.][.]/)+(grader|solutions)/)',
        'A hidden suite imports #harness/suite, its contract and its own helper files, nothing else.',
      ),
    },
  ],
});
