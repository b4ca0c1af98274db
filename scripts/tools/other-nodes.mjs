/** The versions of Node.js on which the tests are repeated. */
import { nodeFor, nodeVersion } from '../release/artefacts/binary.mjs';

const oldestVersion = '20.19.0';

/**
 * Returns `{version, path}` of the oldest and the newest supported Node.js, except the major version
 * that is running. Downloads them into `.cache/` if necessary. Empty on systems other than Linux.
 */
export function findOtherNodes() {
  const versions = process.platform === 'linux' ? [oldestVersion, nodeVersion] : [];
  return Promise.all(
    versions
      .filter((version) => Number.parseInt(version) !== Number.parseInt(process.versions.node))
      .map(async (version) => ({ version, path: await nodeFor(process.arch, undefined, version) })),
  );
}
