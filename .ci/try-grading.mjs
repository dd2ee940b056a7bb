// Grades a correct and a faulty solution as a learner would. Unlike the grader's tests, this runs on every system.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const FILE = 'task-03-commitment/commitment.ts';
// A copy protects any work in tasks/.
const copy = mkdtempSync(join(realpathSync(tmpdir()), 'the consensus '));

function expectGrading(source, exitCode, report) {
  writeFileSync(join(copy, 'tasks', FILE), source);
  const options = { cwd: copy, encoding: 'utf8' };
  const { status, stdout, stderr } = spawnSync(process.execPath, ['grader/bin/grade.js', 'task-03'], options);
  console.log(stdout + stderr);
  assert.equal(status, exitCode);
  assert.match(stdout, report);
}

try {
  for (const name of ['grader', 'solutions', 'tasks', 'templates', 'package.json', 'tsconfig.json'])
    cpSync(name, join(copy, name), { recursive: true });
  symlinkSync(resolve('node_modules'), join(copy, 'node_modules'), 'junction');
  const reference = readFileSync(join('solutions', FILE), 'utf8');
  expectGrading(reference, 0, /Solved/);
  expectGrading(reference.replace('/ 2) + 1', '/ 2)'), 1, /✗[^]*commitment\.ts:\d+/);
} finally {
  rmSync(copy, { recursive: true, force: true, maxRetries: 3 });
}
