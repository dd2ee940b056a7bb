import { expect, test } from 'vitest';
import { pruneLockFile } from './learners-dependencies.ts';

test('removes the packages that only a removed tool depends on', () => {
  const packages = {
    '': { dependencies: { a: '1' }, devDependencies: { tool: '1', kept: '1' }, workspaces: ['own'] },
    own: { version: '1' },
    'node_modules/own': { resolved: 'own', link: true },
    'node_modules/a': { dependencies: { shared: '1' }, devDependencies: { 'of-nobody': '1' } },
    'node_modules/a/node_modules/shared': {
      optionalDependencies: { '@scope/deep': '1' },
      peerDependencies: { absent: '1' },
    },
    'node_modules/@scope/deep': {},
    'node_modules/shared': {},
    'node_modules/of-nobody': {},
    'node_modules/tool': { dependencies: { shared: '1' } },
    'node_modules/kept': { peerDependencies: { a: '1' } },
  };
  const lock = JSON.parse(
    pruneLockFile(
      { dependencies: { a: '1' }, devDependencies: { kept: '1' } },
      JSON.stringify({ lockfileVersion: 3, packages }),
    ),
  ) as {
    lockfileVersion: number;
    packages: typeof packages;
  };
  expect(lock.lockfileVersion).toBe(3);
  expect(lock.packages['']).toEqual({ ...packages[''], devDependencies: { kept: '1' } });
  const {
    'node_modules/shared': _shared,
    'node_modules/of-nobody': _nobody,
    'node_modules/tool': _tool,
    ...remaining
  } = packages;
  expect(Object.keys(lock.packages)).toEqual(Object.keys(remaining));
});
