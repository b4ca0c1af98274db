/** The hover text at a cursor (`|>`). */
import { expect } from 'chai';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { files, editing } from '../support/editor/editor-fleet.js';
import { edit } from '../support/editor/editing.js';

/** [file, old text, new text, expected hover] */
const hovers: readonly (readonly [keyof typeof files, string, string, RegExp])[] = [
  [
    'inventory.yaml',
    'name: Home',
    'na|>me: Home',
    /^`vmango\.name` = `"Home"` {2}\n\S*inventory\.yaml:11:\d+ {2}tag home \(order 20\) {2}\n2 hosts: web1, web2$/,
  ],
  [
    'common.yaml',
    'name: Base',
    'name: Ba|>se',
    /`"Home"`[^]*2 hosts: web1, web2[^]*`"Base"`[^]*1 host: gena/,
  ],
  [
    'inventory.yaml',
    'hosts:\n',
    'host_defaults: {transport: {type: ssh, us|>er: admin}}\nhosts:\n',
    /^`ansible_user` = `"admin"` {2}\n\S*inventory\.yaml:16:\d+ {2}host_defaults {2}\n3 hosts/,
  ],
  [
    'inventory.yaml',
    'tags: [base]',
    'tags: [ba|>se]',
    /^\*\*tag\*\* `base`, order 0\n\nevery host\n\n3 hosts: web1, web2, gena$/,
  ],
  [
    'inventory.yaml',
    'services: {app',
    'services: {a|>pp',
    /^\*\*service\*\* `app`, order 1\n\n2 hosts: web1, web2$/,
  ],
  [
    'inventory.yaml',
    '${network.port}',
    '${network.p|>ort}',
    /^\*\*export\*\* `port`: `integer`\n\nvalue: `443`\n\nnetwork\.port {2}\S*network\/inventory\.yaml:7:3 {2}declared$/,
  ],
  [
    'network/inventory.yaml',
    '  vpc_id',
    '  vpc|>_id',
    /^\*\*export\*\* `vpc_id`: `VpcId`\n\nknown after apply/,
  ],
  ['network/inventory.yaml', '  token', '  tok|>en', /sensitive: the value is never shown/],
  ['inventory.yaml', 'order: 20', 'ord|>er: 20', /Tags of a higher order win; default 0\./],
  [
    'inventory.yaml',
    'env: Env',
    'env: E|>nv',
    /^\*\*type\*\* `Env`\n\n```yaml\n\{enum: \[dev, prod\]\}\n```$/,
  ],
  ['inventory.yaml', 'vars: {env: dev}', 'vars: {env: d|>ev}', /declared as `Env`/],
  ['services/app.yaml', 'package: app', 'pack|>age: app', /^The package's name\.$/],
  ['services/app.yaml', 'binary.tool', 'bi|>nary.tool', /^\*\*binary\*\* `tool`/],
  [
    'inventory.yaml',
    '${network.port}',
    '${network.db.po|>rt}',
    /^`network\.db\.port`: `port`\n\nvalue: `5432`\n\nnetwork\.db {2}\S*network\/inventory\.yaml:6:3 {2}declared$/,
  ],
  [
    'inventory.yaml',
    'port: "${network.port}"',
    'po|>rt: "${network.vpc_id}"',
    /^`vmango\.port` = `\(known after upstream apply: network\.vpc_id\)`[^]* {2}\nnetwork\.vpc_id {2}\S+ {2}state \S+\/network\/\.inventory\.state\.json, not applied yet {2}\n/,
  ],
  [
    'inventory.yaml',
    'vars: {env: dev}',
    'vars: {t|>t: "${network.token}"}',
    /^`tt` = `"<redacted>"`/,
  ],
  [
    'inventory.yaml',
    'required: true',
    'requi|>red: true',
    /^Whether every host must have the variable\.$/,
  ],
  ['inventory.yaml', '[common.yaml]', '[common.ya|>ml]', /^Files \(globs allowed\)/],
  [
    'inventory.yaml',
    '{name: gena, tags: [base]}',
    '{name: gena, transport: {ty|>pe: local}}',
    /^`ansible_connection` = `"local"`[^]*1 host: gena\n\nHow Ansible reaches the host: `local`/,
  ],
];

describe('hover', () => {
  for (const [name, from, to, expected] of hovers) {
    it(`${name}: ${JSON.stringify(to)}`, () => {
      const { session, located, offset } = editing(name, from, to);
      expect(hoverAt(located(), offset, session.analyses())?.text).to.match(expected);
    });
  }
});

describe('hover over a tag with a priority', () => {
  it('shows it beside the order', () => {
    const { session, located, offset } = edit({
      'inventory.yaml': 'tags: {web: {priority: 5}}\nhosts: [{name: web1, tags: [w|>eb]}]\n',
    });
    expect(hoverAt(located(), offset, session.analyses())?.text).to.include('order 0, priority 5');
  });
});

describe('hover in a project with host_vars', () => {
  it('shows the value that a play gets, and its file', () => {
    const { session, located, offset } = edit({
      'inventory.yaml': 'vars: {po|>rt: 2}\nhosts: [{name: web1}, {name: web2}]\n',
      'host_vars/web1.yml': 'port: 99\n',
    });
    expect(hoverAt(located(), offset, session.analyses())?.text)
      .to.match(/`port` = `99` {2}\n\S*host_vars\/web1\.yml:1:\d+.*\n1 host: web1/)
      .and.match(/`port` = `2` {2}\n.*\n1 host: web2/);
  });
});
