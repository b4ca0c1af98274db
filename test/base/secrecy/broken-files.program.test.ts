/** A mistake in or next to a sensitive value does not reveal it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { renderText } from '../../../src/base/diagnostics/render-text.js';
import { validatePath } from '../../../src/inventory/pipeline.js';
import { temporaryFolder, tool } from '../../support/ansible.js';
import { memorySystem } from '../../support/memory-system.js';
import { printed } from '../../support/inventory/secret-fleet.js';
import { startOnTerminal } from '../../support/terminal.js';

const inventoryWith = (field: string): string =>
  `hosts: []\nexports:\n  token:\n    ${field}\n    sensitive: true\n`;

const fields = [
  ...[
    '@zqv',
    '`zqv`zqv',
    '%zqv',
    '*zqv',
    '!zqv',
    '|zqv',
    '"zqv',
    '"zqv\\q"',
    '"a"zqv',
    'zqv: zqv',
    '[zqv',
    '{{ zqv }}',
    '!!int zqv',
    ']zqv',
  ].map((value) => `value: ${value}`),
  'vlaue: zqv',
  'value: zqv\n    value: zqv2\n    tpye: string',
];

describe('a sensitive value with a mistake', () => {
  for (const field of fields)
    it(`is in no message, fix or excerpt: ${JSON.stringify(field)}`, async () => {
      const system = memorySystem({
        '/net/inventory.yaml': inventoryWith(field),
        '/web/inventory.yaml': 'hosts: []\nupstreams: {net: {source: ../net}}\n',
      });
      for (const name of ['net', 'web']) {
        const { diagnostics } = validatePath(system, `/${name}/inventory.yaml`);
        const text = renderText(diagnostics, {
          excerpts: true,
          colour: false,
          width: 200,
          limit: 9,
        });
        expect(text, text).to.include('error').and.not.include('zqv');
      }
      for (const line of [
        'validate -r --format sarif',
        'validate net --fix --dry-run',
        'format net --check --json',
        'report net -o -',
      ]) {
        const { text } = await printed(system, ...line.split(' '));
        expect(text, line)
          .to.match(/inventory\.yaml|"errors": 0/)
          .and.not.match(/zqv|--help\)/);
      }
    });

  for (const declaration of [
    'sensitive: true, value: 0777',
    'sensitive: "true", type: port, value: x777',
  ])
    it(`is not quoted by other checks: ${declaration}`, async () => {
      const system = memorySystem({
        '/inventory.yaml': `hosts: []\nexports: {pin: {${declaration}}}\n`,
      });
      expect((await printed(system, 'validate')).text)
        .to.match(/reads-differently|types\/value/)
        .and.not.match(/777|511/);
    });

  it('is not in the diff that adds a forgotten `sensitive`', async () => {
    const consumer =
      'upstreams: {net: {source: net}}\nhosts: [{name: a, vars: {url: "x${net.token}"}}]\n';
    const system = memorySystem({
      '/old/inventory.yaml': consumer,
      '/old/net/inventory.yaml': 'hosts: []\nexports: {token: {value: zqv}}\n',
      '/new/inventory.yaml': consumer,
      '/new/net/inventory.yaml': inventoryWith('value: !vault "3636"'),
    });
    for (const format of ['--markdown', '--json'])
      expect((await printed(system, 'diff', 'old', 'new', format)).text)
        .to.include('url')
        .and.not.include('zqv');
  });

  it('does not hide the errors of other values', async () => {
    const system = memorySystem({
      '/inventory.yaml': `${inventoryWith('value: zqv')}vars:\n  a: @b\n`,
    });
    expect((await printed(system, 'validate')).text).to.include('"@b"');
  });

  it('is not in the excerpt of format --check', async () => {
    const cwd = temporaryFolder('format');
    writeFileSync(join(cwd, 'inventory.yaml'), inventoryWith('value:   zqv'));
    const terminal = startOnTerminal(tool, ['format', '--check', '--no-color'], { cwd });
    expect(await terminal.end()).to.equal(1);
    expect(terminal.shown()).to.include('value:   <redacted>');
  });
});
