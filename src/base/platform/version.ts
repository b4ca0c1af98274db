/** `--version`: the version of this program, of Node, and the platform. */
import packageJson from '../../../package.json' with { type: 'json' };

/** The version of this tool. */
export const version: string = packageJson.version;

/** The version of the running Node.js. */
export const nodeVersion: string = process.versions.node;

/** Whether this is the standalone binary, which contains Node.js. */
export function isStandalone(): boolean {
  return process.getBuiltinModule('node:sea').isSea();
}

const platform = `${process.platform}-${process.arch}`;

/** `{version, node, platform}` for `version --json`. */
export function versionJson(): string {
  return `${JSON.stringify({ version, node: nodeVersion, platform }, undefined, 2)}\n`;
}

/** One line for `--version`. */
export function versionText(): string {
  return `inventory-script ${version} (Node ${nodeVersion}, ${platform})\n`;
}
