/** The names of the variables that hold service definitions, and the output that shows them. */
import { expect } from 'chai';
import { emitList } from '../../../src/ansible/output/list.js';
import { componentData } from '../../../src/inventory/model/component-data.js';
import { definitionVariable } from '../../../src/inventory/model/definition-variable.js';
import { dataToJson } from '../../../src/inventory/model/json.js';
import { resolvePath, type Resolution } from '../../../src/inventory/pipeline.js';
import { layersOf } from '../../../src/ansible/layers/host-layers.js';
import { shortHash } from '../../../src/base/data/short-hash.js';
import { diffOf, linesOf } from '../../support/diff/diff-sides.js';
import { memorySystem } from '../../support/memory-system.js';

const inventory = (path: string, extra = ''): string => `
services: {web-app: {order: 1, configs: {main: {path: ${path}, template: {inline: x}}}}}
secret_sources: {vault: {type: yaml, file: vault.yaml}, default: {type: yaml, file: secrets.yaml}}
tags: {web: {services: {web-app: {}}}}
hosts: [{name: web1, tags: [web]}]
${extra}`;

function resolutionIn(folder: string, text: string): Resolution {
  const path = `${folder}/inventory.yaml`;
  const resolution = resolvePath(memorySystem({ [path]: text }), path);
  expect(resolution.diagnostics).to.deep.equal([]);
  return resolution;
}

function nameIn(folder: string, text: string): string {
  const { inventory } = resolutionIn(folder, text).resolved;
  const [service] = inventory.services.values();
  if (service === undefined) throw new Error('there is no service');
  return definitionVariable(service);
}

describe('the variable of a definition', () => {
  it('is named after the service and a digest of its definition', () => {
    const { resolved } = resolutionIn('/a', inventory('/etc/a'));
    const [service] = resolved.inventory.services.values();
    if (service === undefined) throw new Error('there is no service');
    const text = dataToJson(
      componentData(service.components),
      { unit: '', redact: false, markTemplates: true },
      '',
    );
    expect(definitionVariable(service)).to.equal(
      `inventory_service_web_app_${shortHash(text).toString(16).padStart(8, '0')}`,
    );
  });

  it('has the same name in all inventories if and only if the definition is the same', () => {
    const name = nameIn('/a', inventory('/etc/a'));
    expect(name).to.match(/^inventory_service_web_app_[0-9a-f]{8}$/);
    expect(nameIn('/b', inventory('/etc/a'))).to.equal(name);
    expect(nameIn('/a', inventory('/etc/b'))).to.not.equal(name);
  });

  it('differs if the same relative template path refers to different files', () => {
    const text = inventory('/etc/a').replace('inline: x', 'file: app.j2');
    const name = (folder: string): string => {
      const path = `${folder}/inventory.yaml`;
      const files = { [path]: text, [`${folder}/app.j2`]: 'x' };
      const { resolved } = resolvePath(memorySystem(files), path);
      const [service] = resolved.inventory.services.values();
      if (service === undefined) throw new Error('there is no service');
      return definitionVariable(service);
    };
    expect(name('/a')).to.not.equal(name('/b'));
  });

  it('is defined in the list, while secret sources stay on the host', () => {
    const { resolved } = resolutionIn('/a', inventory('/etc/a'));
    const list = JSON.parse(
      Array.from(emitList(resolved, true), (piece) => Buffer.from(piece).toString('utf8')).join(''),
    ) as Record<string, { vars?: Record<string, unknown> }> & {
      _meta: { hostvars: Record<string, Record<string, unknown>> };
    };
    const host = list._meta.hostvars.web1 ?? {};
    const [service] = host.inventory_services as { definition: string }[];
    expect(Object.keys(list.service_web_app?.vars ?? {})).to.deep.equal([
      'inventory_service_web_app',
      service?.definition,
    ]);
    expect(list.all).to.not.have.property('vars');
    expect(host.inventory_secret_sources).to.deep.equal({
      default: { file: '/a/secrets.yaml', type: 'yaml' },
      vault: { file: '/a/vault.yaml', type: 'yaml' },
    });
  });

  it('is not reported again if an expression passes its name on', () => {
    const extra =
      'ansible: {compose: {all_of_them: inventory_services, name_of_it: "inventory_services[0].definition"}}';
    const lines = linesOf(diffOf(inventory('/etc/a', extra), inventory('/etc/b', extra)));
    expect(lines.filter((line) => line.startsWith('~'))).to.have.length(1);
    expect(lines.join('\n')).to.include('service web-app configs.main.path');
    expect(lines.join('\n')).to.not.include('inventory_service_');
  });

  it('is explained with the location of each secret source', () => {
    const { resolved } = resolutionIn('/a', inventory('/etc/a'));
    const [host] = resolved.hosts;
    if (host === undefined) throw new Error('there is no host');
    const tool = layersOf(host, resolved.inventory).find(({ kind }) => kind === 'tool');
    expect(tool?.vars.entries.map(({ key }) => key)).to.deep.equal([
      'inventory_secret_sources',
      'inventory_services',
      'inventory_tags',
    ]);
  });
});
