/** Lists what programs can rely on in a built checkout, one name on each line. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse, parseAllDocuments } from 'yaml';
import type * as Library from '../../src/index.js';
import { run } from '../../scripts/tools/ansible-core.mjs';

/** `project` is a release's folder, with its inventories, states and the `commands.txt` to run. */
export async function listPublicNames(checkout: string, project: string): Promise<string[]> {
  const names = [
    ...(await listLibraryNames(checkout)),
    ...(await listHelpNames(checkout, project)),
    ...(await listOutputNames(checkout, project)),
    ...listIntegrationNames(checkout),
  ];
  return [...new Set(names)].sort();
}

export function runCheckout(checkout: string, cwd: string, line: string): ReturnType<typeof run> {
  const env = { PATH: process.env.PATH, HOME: cwd, INVENTORY_SCRIPT_CACHE: '0' };
  return run(join(checkout, 'bin/inventory-script'), line.split(' '), { cwd, env });
}

async function listLibraryNames(checkout: string): Promise<string[]> {
  const read = (path: string): string => readFileSync(join(checkout, path), 'utf8');
  const manifest = JSON.parse(read('package.json')) as { main: string; types: string };
  const library = (await import(
    pathToFileURL(join(checkout, manifest.main)).href
  )) as typeof Library;
  const lists = read(manifest.types).matchAll(/(?<=^export (?:type )?\{)[^}]*/gm);
  return [
    ...Object.keys(library).map((name) => `export ${name}`),
    ...[...lists]
      .flatMap(([list]) => list.match(/\w+(?=\s*(?:,|$))/g) ?? [])
      .map((name) => `declared ${name}`),
    ...Object.keys(library.codes).map((code) => `code ${code}`),
  ];
}

async function listHelpNames(checkout: string, project: string): Promise<string[]> {
  const reference = readFileSync(join(checkout, 'docs/commands.md'), 'utf8');
  const names = [];
  for (const command of new Set(['', ...(reference.match(/(?<=^## `)[a-z]+/gm) ?? [])])) {
    const { stdout } = await runCheckout(checkout, project, `${command} --help`.trim());
    const flags =
      stdout.match(/(?<=^ {2,6}(?:-\w, )?)(?:--?[a-zA-Z][a-z-]*|[A-Z]+_[A-Z_]+)/gm) ?? [];
    // The help only names what the plugin and tests use, in its last sentence.
    const internal = /tests\s+use:([^]*)/.exec(stdout)?.[1]?.match(/[\w-]+/g) ?? [];
    names.push(...[...flags, ...internal].map((flag) => `help ${command || 'program'} ${flag}`));
  }
  return names;
}

/** What users write in their workflows, pipelines, hooks and plays. */
function listIntegrationNames(checkout: string): string[] {
  const read = (path: string): string => readFileSync(join(checkout, path), 'utf8');
  const action = parse(read('action.yml')) as { inputs: object; outputs: object };
  const [header, jobs] = parseAllDocuments(read('templates/gitlab.yml')).map(
    (document) => document.toJS() as object,
  ) as [{ spec: { inputs: object } }, object];
  const hooks = parse(read('.pre-commit-hooks.yaml')) as { id: string }[];
  const readOptions = (plugin: string): object => {
    const source = read(`packages/collection/plugins/${plugin}.py`);
    const [, text = ''] = /^DOCUMENTATION = r?"""(.*?)"""/ms.exec(source) ?? [];
    return (parse(text) as { options: object }).options;
  };
  const owners = {
    'action input': action.inputs,
    'action output': action.outputs,
    'gitlab input': header.spec.inputs,
    'gitlab job': jobs,
    'plugin option': readOptions('inventory/inventory'),
    'lookup option': readOptions('lookup/secret'),
    'role variable': parse(read('packages/collection/roles/services/defaults/main.yml')) as object,
  };
  return [
    ...Object.entries(owners).flatMap(([owner, names]) =>
      Object.keys(names).map((name) => `${owner} ${name}`),
    ),
    ...hooks.map(({ id }) => `pre-commit hook ${id}`),
  ];
}

async function listOutputNames(checkout: string, project: string): Promise<string[]> {
  const names = [];
  for (const line of readFileSync(join(project, 'commands.txt'), 'utf8').trim().split('\n')) {
    const { code, stdout } = await runCheckout(checkout, project, line);
    const fields = stdout === '' ? [] : listFields(JSON.parse(stdout), '');
    names.push(...[`exits with ${code}`, ...fields].map((name) => `\`${line}\` ${name}`));
  }
  return names;
}

/** The path and type of each field. A digest in a name is not stable, and is omitted. */
function listFields(value: unknown, path: string): string[] {
  if (Array.isArray(value))
    return [`${path} list`, ...value.flatMap((item) => listFields(item, `${path}[]`))];
  if (typeof value !== 'object' || value === null)
    return [`${path} ${value === null ? 'null' : typeof value}`];
  return Object.entries(value).flatMap(([key, item]) =>
    listFields(item, `${path}.${key.replace(/_[0-9a-f]{8}$/, '_DIGEST')}`),
  );
}
