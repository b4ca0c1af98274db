/** `npm run docs`: regenerates the documentation that is derived from the sources. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { buildCatalogue } from './catalogue.mjs';
import { codesPage } from './codes-page.mjs';
import { commandsPage, manPage } from './manual.mjs';
import '../typescript.mjs';

buildCatalogue();
const catalogue = await import('../../src/base/diagnostics/catalogue.ts');
const { codes } = await import('../../src/base/diagnostics/codes.ts');
const { commands } = await import('../../src/cli/commands.ts');
const help = await import('../../src/cli/arguments/help.ts');
const surroundings = await import('../../src/cli/arguments/environment.ts');
const { jsonSchema } = await import('../../src/inventory/schema/json-schema.ts');
const { version } = await import('../../src/base/platform/version.ts');

const manual = { commands, help, surroundings };
const projectPath = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
mkdirSync(projectPath('man'), { recursive: true });
writeFileSync(
  projectPath('docs/inventory.schema.json'),
  `${JSON.stringify(jsonSchema('inventory'), null, 2)}\n`,
);
writeFileSync(projectPath('docs/codes.md'), codesPage(codes, catalogue));
writeFileSync(
  projectPath('docs/commands.md'),
  commandsPage(readFileSync(projectPath('docs/commands.md'), 'utf8'), manual),
);
writeFileSync(projectPath('man/inventory-script.1'), manPage(manual, version));
