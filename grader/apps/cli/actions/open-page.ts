/** Opens a file in the browser. Returns false if there is no display or the browser can't be launched. */
export async function openPage(
  file: string,
  { DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME, SSH_CONNECTION }: NodeJS.ProcessEnv,
): Promise<boolean> {
  const hasDisplay = process.platform === 'linux' ? DISPLAY || WAYLAND_DISPLAY || WSL_DISTRO_NAME : !SSH_CONNECTION;
  if (!hasDisplay) return false;
  const { default: open } = await import('open');
  return open(file).then(
    () => true,
    () => false,
  );
}
