/** An inventory that is in the cache. */
import { symlinkSync } from 'node:fs';
import { expect } from 'chai';
import { run, createSandbox, type Sandbox } from './cached.js';

export const files = {
  'inventory.yaml': [
    'include: ["conf.d/*.yaml", link.yaml]',
    'hosts: [{name: gena, tags: [home]}, {name: lanst}]',
    'tags: {home: {vars: {a: 1}, services: {app: {}}}}',
    'services: {app: {order: 1, file: app.yaml}}',
  ].join('\n'),
  'app.yaml': 'configs: {main: {path: /etc/a.conf, template: {inline: x}}}\n',
  'other.yaml': 'configs: {main: {path: /etc/b.conf, template: {inline: x}}}\n',
  'conf.d/one.yaml': 'tags: {one: {}}\n',
  'link-a.yaml': 'tags: {link-a: {}}\n',
  'link-b.yaml': 'tags: {link-b: {}}\n',
};

/** Creates a sandbox whose `--list` output is already cached. */
export async function warm(extraFiles: Readonly<Record<string, string>> = {}): Promise<Sandbox> {
  const sandbox = createSandbox({ ...files, ...extraFiles });
  symlinkSync('link-a.yaml', sandbox.pathOf('link.yaml'));
  await run(sandbox);
  expect((await run(sandbox)).from).to.equal('cache');
  return sandbox;
}
