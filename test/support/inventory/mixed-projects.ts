/** Random projects with a typed inventory and a static source, and what we and real plays say about them. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import { foldValue } from '../../../src/ansible/layers/fold.js';
import { layersOf } from '../../../src/ansible/layers/host-layers.js';
import { viewAsPlay } from '../../../src/ansible/layers/play-view.js';
import type { System } from '../../../src/base/platform/system.js';
import type { Node } from '../../../src/formats/yaml/node.js';
import { valuesByAnsibleName } from '../../../src/inventory/resolve/received-values.js';
import { everything } from '../../../src/inventory/resolve/select.js';
import { plainText } from '../../../src/query/show/look-up-value.js';
import type { AnsibleServer } from '../ansible-server.js';
import { temporaryFolder, type Ansible } from '../ansible.js';
import { playProject, variableNames } from '../play-projects.js';
import { writeFiles } from '../repository.js';
import { runPlays } from '../seen-values.js';

/** `old` and `deep` are only in the static source, and so is the host `extra`. */
const groups = ['all', 'old', 'base', 'web_eu', 'g9', 'service_app', 'deep'];
const children: Record<string, readonly string[]> = { old: ['base', 'deep'], g9: ['deep'] };
const variables = fc.subarray(variableNames, { maxLength: 3 });
const members = fc.uniqueArray(fc.tuple(fc.constantFrom('h1', 'h3', 'h4', 'extra'), variables), {
  maxLength: 2,
  selector: ([host]) => host,
});

const staticSource = fc
  .tuple(
    ...groups.map((name) => fc.tuple(members, variables, fc.subarray([...(children[name] ?? [])]))),
  )
  .map((sections) => {
    let count = 100;
    const assign = (name: string, quote: string): string => {
      const value = ['m', 'n'].includes(name) ? { p: count++, own: count++ } : `static${count++}`;
      return `${name}=${quote}${JSON.stringify(value)}${quote}`;
    };
    return sections
      .flatMap(([hosts, names, below], index) => [
        `[${groups[index]}]`,
        ...hosts.map(([host, own]) => [host, ...own.map((name) => assign(name, "'"))].join(' ')),
        `[${groups[index]}:vars]`,
        ...names.map((name) => assign(name, '')),
        `[${groups[index]}:children]`,
        ...below,
      ])
      .join('\n');
  });

export const mixedProject = fc
  .tuple(playProject, staticSource)
  .map(([files, text]): Record<string, string> => ({ ...files, 'more/hosts': `${text}\n` }));

export interface Comparison {
  readonly ansible: Ansible;
  readonly server: AnsibleServer;
  readonly isTypedFirst: boolean;
  readonly behaviour: 'replace' | 'merge';
}

/** Expects the analysis to give every host the values that a play prints. */
export async function compareWithPlays(
  projects: readonly Record<string, string>[],
  { ansible, server, isTypedFirst, behaviour }: Comparison,
): Promise<void> {
  const sources = ['inventory/inventory.yaml', 'more/hosts'];
  if (!isTypedFirst) sources.reverse();
  const settings = { ANSIBLE_HASH_BEHAVIOUR: behaviour };
  const predicted = new Map<string, unknown>();
  for (const files of projects) {
    const folder = temporaryFolder('mixed');
    writeFiles(folder, files);
    chmodSync(join(folder, 'inventory/inventory.yaml'), 0o755);
    const real = server.realSystemIn(folder);
    const system = { ...real, env: { ...real.env, ...settings } };
    predicted.set(folder, await predict(system, sources));
  }
  const args = [...sources.flatMap((source) => ['-i', source]), 'playbooks/site.yml'];
  const plays = await runPlays(ansible, [...predicted.keys()], args, settings);
  for (const [index, hosts] of [...predicted.values()].entries())
    expect(
      hosts,
      `${JSON.stringify(projects[index], null, 1)}\n${plays[index]?.output}`,
    ).to.deep.equal(plays[index]?.seen);
}

async function predict(system: System, names: readonly string[]): Promise<unknown> {
  const sources = names.map((name) => join(system.cwd, name));
  const typed = sources.filter((path) => path.endsWith('.yaml'));
  const options = { playbookDir: 'playbooks', vault: [], runsSources: false };
  const { value: inventory } = await openAnalysis(system).open(
    { sources, typed, origin: 'configured', config: undefined },
    options,
  );
  const { value, diagnostics } = viewAsPlay(inventory, inventory.select(everything).value, options);
  expect(diagnostics).to.deep.equal([]);
  const toData = (node: Node | undefined): unknown =>
    node === undefined ? 'UNSET' : JSON.parse(plainText(node, true));
  return Object.fromEntries(
    value.hosts.map((host) => {
      const layers = layersOf(host, value.inventory);
      expect(layers.map(({ kind }) => kind)).to.not.include('unattributed');
      const values = valuesByAnsibleName(host, value.inventory.ansible);
      const seen = variableNames.map((name) => {
        const explained =
          foldValue(layers, name) ?? foldValue(layers, name.replace('api_', 'api-'));
        expect(toData(explained), name).to.deep.equal(toData(values.get(name)));
        return [name, toData(explained)] as const;
      });
      return [host.host.name, Object.fromEntries(seen)];
    }),
  );
}
