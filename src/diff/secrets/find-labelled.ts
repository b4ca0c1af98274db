/**
 * Finds the variables that a template writes after the *label* of a secret, as in `PrivateKey = {{ wg_key }}`, so
 * that a review hides their values. It also follows definitions such as `wg_key: "{{ keys.main }}"`, and loops. No
 * play is traced and nothing is rendered: any template of the project counts, whichever hosts get it.
 */
import { basename } from 'node:path';
import { wordSearcher } from '../../analysis/playbooks/word-search.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import { readFlows, splitFile, traceBack, type Flow } from './file-flows.js';
import { createSecretTest, type SecretPath, type SecretTest } from '../model/secret-paths.js';
import { listSecretTemplates } from './secret-templates.js';
import { listTags } from './template-outputs.js';

/**
 * Returns the test for whether a part of a variable, given by a path such as `['keys', 'main']`, ends up as a secret.
 * `listTemplates` is called when the first value is judged.
 */
export function createLabelTest(listTemplates: () => readonly Source[]): SecretTest {
  const index = once(() => indexTemplates(listTemplates()));
  const testOf = oncePerKey((name) => createSecretTest(findLabelled(name, index())));
  return (path, scalar, file) => path.length > 0 && testOf(String(path[0]))(path, scalar, file);
}

interface TemplateIndex {
  /** The files that mention a name inside `{{ … }}` or `{% … %}`. */
  readonly listReaders: (name: string) => readonly Source[];
  /** The files by their base names. */
  readonly byFileName: () => ReadonlyMap<string, readonly Source[]>;
}

/**
 * Indexes the files that have a `{{ … }}`. A YAML file is split into its variables or tasks, each of which counts as a
 * file.
 */
function indexTemplates(files: readonly Source[]): TemplateIndex {
  const secretTemplates = listSecretTemplates(files);
  const sources = files
    .filter(({ text }) => text.includes('{{'))
    .map((file) => (secretTemplates.has(basename(file.path)) ? { ...file, isSecret: true } : file))
    .flatMap(splitFile);
  const { search } = wordSearcher(sources.map(({ text }) => text));
  return {
    byFileName: once(() => groupedBy(sources, ({ path }) => basename(path))),
    listReaders: (name) =>
      search(name)
        .flatMap((index) => sources[index] ?? [])
        .filter((source) => listCodeWords(source).has(name)),
  };
}

/**
 * Follows a variable forward into all variables that get its value, collects the secrets among them, and traces those
 * back. For `keys`, the *flow* `wg_key: "{{ keys.main }}"` leads from its `source` `keys.main` to its `target`
 * `wg_key`. That is written after `PrivateKey`, so `keys.main` is a secret too.
 */
function findLabelled(
  variable: string,
  { listReaders, byFileName }: TemplateIndex,
): readonly SecretPath[] {
  const names = new Set([variable]);
  const secrets: SecretPath[] = [];
  const flows: Flow[] = [];
  // The loop also visits the names that it adds.
  for (const name of names)
    for (const file of listReaders(name).map(indexByName)) {
      pushAll(secrets, file.secrets.get(name) ?? []);
      for (const flow of file.flows.get(name) ?? []) {
        const [target] = flow.target;
        flows.push(flow);
        if (typeof target === 'string') names.add(target);
      }
      for (const loop of file.loops.get(name) ?? []) {
        // The item of a loop may be a secret in the task itself, or in the template or file of tasks that it names.
        const taskFiles = loop.fileNames.flatMap((fileName) => byFileName().get(fileName) ?? []);
        const inLoop = [
          ...loop.secrets,
          ...taskFiles.flatMap((source) => readFlows(source).secrets),
        ];
        pushAll(
          secrets,
          inLoop.flatMap((secret) => traceBack(loop, secret)),
        );
      }
    }
  return withSources(secrets, flows);
}

/** The words inside the tags of a file. Most files that have a common word have it only in their text. */
const listCodeWords = /* @__PURE__ */ oncePerObject(
  ({ text }: Source): ReadonlySet<string> =>
    new Set(listTags(text).flatMap(({ start, end }) => text.slice(start, end).match(/\w+/g) ?? [])),
);

/** The secrets, flows and loops of a file, by the name of the variable that each reads. */
const indexByName = /* @__PURE__ */ oncePerObject((file: Source) => {
  const { secrets, flows, loops } = readFlows(file);
  return {
    secrets: groupedBy(secrets, ({ keys }) => keys[0]),
    flows: groupedBy(flows, ({ source }) => source[0]),
    loops: groupedBy(loops, ({ source }) => source[0]),
  };
});

/**
 * Definitions that refer to each other give ever longer paths. Past this number of paths into one variable, the whole
 * variable counts as a secret.
 */
const maxPaths = 100;

/** Adds the variables from which the secrets get their values. */
function withSources(
  secrets: readonly SecretPath[],
  flows: readonly Flow[],
): readonly SecretPath[] {
  const byTarget = groupedBy(flows, ({ target }) => target[0]);
  const secretsByJson = new Map(secrets.map((secret) => [JSON.stringify(secret), secret]));
  // The number of added paths for each variable.
  const pathCounts = new Map<unknown, number>();
  // The loop also visits the secrets that it adds. `traceBack` follows a secret through one flow into its variable:
  // with `db: "{{ main }}"`, the secret `db.pass` has the origin `main.pass`.
  for (const secret of secretsByJson.values())
    for (const origin of (byTarget.get(secret.keys[0] ?? null) ?? []).flatMap((flow) =>
      traceBack(flow, secret),
    )) {
      if (secretsByJson.has(JSON.stringify(origin))) continue;
      const count = pathCounts.get(origin.keys[0]) ?? 0;
      const added = count < maxPaths ? origin : { ...origin, keys: origin.keys.slice(0, 1) };
      pathCounts.set(origin.keys[0], count + 1);
      secretsByJson.set(JSON.stringify(added), added);
    }
  return [...secretsByJson.values()];
}
