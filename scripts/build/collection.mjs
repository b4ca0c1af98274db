/** Embeds the Ansible collection in the program, so that every release file can install it. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { fromRoot, writeIfChanged } from './build-files.mjs';

const notShipped = /(?:^|\/)(?:\.|__pycache__\/|tests\/)|~$/;

/** Writes `src/ansible/plugin-setup/files.generated.js` and its types. */
export function embedCollection() {
  const folder = fromRoot('packages/collection');
  if (!existsSync(folder)) return;
  const files = readdirSync(folder, { recursive: true })
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => !notShipped.test(name) && statSync(`${folder}/${name}`).isFile())
    .sort()
    .map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]);
  const target = fromRoot('src/ansible/plugin-setup/files.generated');
  const head =
    '// Generated from packages/collection by scripts/build/collection.mjs. Do not edit.\n';
  writeIfChanged(
    `${target}.js`,
    `${head}export const collectionFiles = ${JSON.stringify(files)};\n`,
  );
  writeIfChanged(
    `${target}.d.ts`,
    `${head}export declare const collectionFiles: readonly (readonly [name: string, text: string])[];\n`,
  );
}
