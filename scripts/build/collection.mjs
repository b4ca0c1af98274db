/** Embeds the Python packages in the program, so that every release file has them. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { fromRoot, writeIfChanged } from './build-files.mjs';

const notShipped = /(?:^|\/)(?:\.|__pycache__\/|tests\/)|~$/;

/** Writes the files of the Ansible collection and of the driver as modules, with their types. */
export function embedPython() {
  embed('packages/collection', 'src/ansible/plugin-setup/files.generated', 'collectionFiles');
  embed('packages/driver', 'src/ansible/ask/driver.generated', 'driverFiles');
}

function embed(source, module, constant) {
  const folder = fromRoot(source);
  if (!existsSync(folder)) return;
  const files = readdirSync(folder, { recursive: true })
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => !notShipped.test(name) && statSync(`${folder}/${name}`).isFile())
    .sort()
    .map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]);
  const target = fromRoot(module);
  const head = `// Generated from ${source} by scripts/build/collection.mjs. Do not edit.\n`;
  writeIfChanged(`${target}.js`, `${head}export const ${constant} = ${JSON.stringify(files)};\n`);
  writeIfChanged(
    `${target}.d.ts`,
    `${head}export declare const ${constant}: readonly (readonly [name: string, text: string])[];\n`,
  );
}
