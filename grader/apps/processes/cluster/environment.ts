/** The environment for child processes. Omits `NODE_OPTIONS`, which is only meant for this process. */
export function childEnvironment(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => name !== 'NODE_OPTIONS'));
}
