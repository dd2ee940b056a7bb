/** Opens a file in the browser; answers whether there is any to open it in. */
export async function openPage(
  file: string,
  { DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME, SSH_CONNECTION }: NodeJS.ProcessEnv,
): Promise<boolean> {
  const hasScreen = process.platform === 'linux' ? DISPLAY || WAYLAND_DISPLAY || WSL_DISTRO_NAME : !SSH_CONNECTION;
  if (!hasScreen) return false;
  const { default: open } = await import('open');
  return open(file).then(
    () => true,
    () => false,
  );
}
