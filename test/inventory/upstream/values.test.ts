/**
 * Type checks of upstream values. A declared or applied value must match both the export's type and
 * the type where it is used, even through re-exports or if the upstream's type cannot be read. The
 * messages for declared values are in `fixtures/diagnostics/upstream-values`.
 */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemorySystem } from '../../support/memory-system.js';

const types = 'types: {VpcId: {type: string, pattern: "^vpc-"}}\n';

/** A consumer of `network`, which in turn uses `core`. Its variable `v` is a `VpcId`. */
function fleet(network: string, core = '{}'): MemorySystem {
  return memorySystem({
    '/core/inventory.yaml': `${types}exports: ${core}\nhosts: []\n`,
    '/network/inventory.yaml': `upstreams: {core: {source: ../core}}\n${types}exports: ${network}\nhosts: []\n`,
    '/web/inventory.yaml': `upstreams: {network: {source: ../network}}\n${types}variables: {v: VpcId}
hosts: [{name: gena, vars: {v: "\${network.e}"}}]\n`,
  });
}

/** Returns the value of `v` that Ansible receives, or the first line of the error. */
async function list(system: MemorySystem): Promise<unknown> {
  const { exitCode, stdout, stderr } = await runCommandLine(system, ['-i', '/web', '--list']);
  if (exitCode !== 0) return stderr.split('\n')[0];
  const { _meta: meta } = JSON.parse(stdout) as {
    _meta: { hostvars: Record<string, Record<string, unknown>> };
  };
  return meta.hostvars.gena?.v;
}

async function apply(system: MemorySystem, name: string, ...args: string[]): Promise<void> {
  const { exitCode, stderr } = await runCommandLine(system, ['-i', name, 'apply', ...args]);
  expect(exitCode, stderr).to.equal(0);
}

describe('an upstream value', () => {
  it('must match the type of its export if the export declares it', async () => {
    expect(await list(fleet('{e: {type: VpcId, value: vpc-1}}'))).to.equal('vpc-1');
    expect(await list(fleet('{e: {type: VpcId, value: nope}}')))
      .to.match(/^web\/inventory\.yaml:4:35: error: the export `e` of `network` does not match/)
      .and.include(
        '(network/inventory.yaml:3:35: `e`: expected text that matches `^vpc-`, got the string `nope`)',
      );
  });

  it('is reported once if it is wrong, wherever it is used', async () => {
    const system = memorySystem({
      '/network/inventory.yaml': 'exports: {e: {type: port, value: 0}}\nhosts: []\n',
      '/web/inventory.yaml': `upstreams: {network: {source: ../network}}
vars: {a: "\${network.e}", b: ["\${network.e}"], c: "p\${network.e}"}
hosts: [{name: gena, transport: {type: ssh, port: "\${network.e}"}}]\n`,
    });
    const { stderr } = await runCommandLine(system, ['-i', '/web', 'validate']);
    expect(stderr.match(/error/g)).to.have.length(1);
  });

  it('keeps the type of the export that passes it on', async () => {
    const system = fleet('{e: {value: "${core.vpc}"}}', '{vpc: {type: VpcId, value: vpc-2}}');
    expect(await list(system)).to.include('undef(');
    await apply(system, '/network');
    expect(await list(system)).to.equal('vpc-2');
  });

  it('has a named type only if both inventories define it in the same way', async () => {
    const system = memorySystem({
      ...Object.fromEntries(fleet('{e: {type: VpcId, value: vpc-1}}').files),
      '/network/inventory.yaml':
        'types: {VpcId: {type: string, pattern: "^v"}}\nexports: {e: {type: VpcId, value: vpc-1}}\nhosts: []\n',
    });
    expect(await list(system))
      .to.include('`v`: expected type `VpcId`, got `network.e` of type `network.VpcId`')
      .and.include('(network/inventory.yaml:2:11: `network.e` is exported here)');
  });

  it('is checked directly if the type of its export is unknown', async () => {
    const system = fleet('{e: {type: VpcId}}');
    await apply(system, '/network', '--set', 'e=vpc-3');
    expect(await list(system)).to.equal('vpc-3');
    for (const type of ['Vpc', 'list<Vpc>', 'Vpc | VpcId', '{id: Vpc}']) {
      const [key, value] = type.startsWith('{') ? ['.id', '{id: nope}'] : ['', 'nope'];
      const broken = memorySystem({
        ...Object.fromEntries(system.files),
        '/network/inventory.yaml': `exports: {e: {type: "${type}", value: ${type.startsWith('list') ? '[nope]' : value}}}\nhosts: []\n`,
        '/web/inventory.yaml': `upstreams: {network: {source: ../network}}\n${types}variables: {v: VpcId}
hosts: [{name: gena, vars: {v: "\${network.e${type.startsWith('list') ? '[0]' : key}}"}}]\n`,
      });
      expect(await list(broken), type).to.include(
        '`v`: expected text that matches `^vpc-`, got the string `nope`',
      );
    }
    const stale = memorySystem({
      ...Object.fromEntries(system.files),
      '/network/inventory.yaml': 'exports: {e: {type: Vpc}}\nhosts: []\n',
      '/web/inventory.yaml': `upstreams: {network: {source: ../network}}
types: {VpcId: {type: string, pattern: "^id-"}}\nvariables: {v: VpcId}
hosts: [{name: gena, vars: {v: "\${network.e}"}}]\n`,
    });
    expect(await list(stale)).to.include(
      '`v`: expected text that matches `^id-`, got the string `vpc-3`',
    );
  });
});
