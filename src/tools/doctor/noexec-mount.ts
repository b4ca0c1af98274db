/**
 * Detects whether a path is on a `noexec` file system. Mounts are listed oldest first. If two have
 * the same mount point, the later one hides the earlier.
 */

/**
 * Returns the `noexec` mount point that contains `path`, if any. `mounts` is the content of
 * `/proc/self/mountinfo`, and `path` must not contain links.
 */
export function noexecMount(mounts: string, path: string): string | undefined {
  let mount = { point: '', options: '' };
  for (const line of mounts.split('\n')) {
    const [, , , , escapedPoint = '', options = ''] = line.split(' ');
    const point = unescaped(escapedPoint);
    const isAbove = path === point || path.startsWith(point.endsWith('/') ? point : `${point}/`);
    if (point !== '' && isAbove && point.length >= mount.point.length) mount = { point, options };
  }
  return mount.options.split(',').includes('noexec') ? mount.point : undefined;
}

/** Decodes the three-digit octal escapes that `mountinfo` uses for whitespace and backslashes. */
function unescaped(escapedPoint: string): string {
  return escapedPoint.replace(/\\([0-7]{3})/g, (_, digits: string) =>
    String.fromCharCode(Number.parseInt(digits, 8)),
  );
}
