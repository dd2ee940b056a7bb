// Settings for pnpm, which no longer reads them from package.json or .npmrc.
const { name, allowScripts } = require('./package.json');

module.exports = {
  hooks: {
    /** An install fails if a dependency has a script that is neither allowed nor denied. */
    updateConfig: (config) => ({ ...config, allowBuilds: { ...allowScripts, ...config.allowBuilds } }),

    /** Provides `pnpm exec grade`. pnpm would copy a `file:` dependency, and doesn't link a workspace's commands. */
    readPackage: (manifest) =>
      manifest.name === name
        ? { ...manifest, devDependencies: { ...manifest.devDependencies, grader: 'link:grader' } }
        : manifest,
  },
};
