/** Types of `package-tools.mjs`. */
export function findRpm(
  program: 'rpm' | 'rpmbuild',
): Promise<{ command: string; env: Record<string, string> }>;
export function findEmulator(): Promise<{
  arch: string;
  command: string;
  args: string[];
  env: Record<string, string>;
}>;
