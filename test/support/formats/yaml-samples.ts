/** Real YAML documents: the measured constructs, the examples and the fixtures. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import constructs from '../../data/yaml-constructs.json' with { type: 'json' };

/** Returns both valid and invalid documents. */
export function yamlSamples(): string[] {
  const files = ['../../../examples', '../../fixtures']
    .map((folder) => fileURLToPath(new URL(folder, import.meta.url)))
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((file) => file.isFile() && /\.ya?ml$/.test(file.name))
    .map((file) => readFileSync(join(file.parentPath, file.name), 'utf8'));
  return [...constructs.map(({ text }) => text), ...files];
}
