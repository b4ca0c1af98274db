/** Which similar variable names count as typos, and which are intentional pairs. */
import { expect } from 'chai';
import { validatePath } from '../../../src/inventory/pipeline.js';
import { memorySystem } from '../../support/memory-system.js';

const warnings = (yaml: string): string[] =>
  validatePath(memorySystem({ '/inventory.yaml': yaml }), '/inventory.yaml')
    .diagnostics.filter((diagnostic) => diagnostic.code === 'check/similar-variable')
    .map(({ span }) => span.source.text.slice(span.start, span.end));

/** Two tags that set one variable each. */
const pair = (first: string, second: string): string =>
  `tags:\n  home: {vars: {${first}: 1}}\n  net: {vars: {${second}: 2}}\nhosts: []\n`;

describe('the check for similar variable names', () => {
  const typos: readonly (readonly [string, string])[] = [
    ['cloud_name', 'cluod_name'],
    ['cluod_name', 'cloud_name'],
    ['replicas', 'repilcas'],
    ['database_host', 'databse_host'],
    ['listen_address', 'listen_adddress'],
    ['listen_addresses', 'listen_adresses'],
    ['cloudName', 'cloud_name'],
    ['timeout_seconds', 'time_out_seconds'],
    ['environment', 'enviroment'],
  ];
  const intentionalPairs: readonly (readonly [string, string])[] = [
    ['web1', 'web2'],
    ['port', 'ports'],
    ['replica', 'replicas'],
    ['enable', 'enabled'],
    ['min_size', 'max_size'],
    ['host_a', 'host_b'],
    ['ipv4_address', 'ipv6_address'],
    ['form_id', 'from_id'],
    ['cert', 'cart'],
    ['region_a_zone', 'region_b_zone'],
    ['input', 'output'],
    ['read_timeout', 'dead_timeout'],
    ['stone_size', 'store_size'],
    ['upstream', 'stream'],
    ['a1', '1a'],
    ['x_y', 'xy'],
    ['interface10', 'interface01'],
    ['rack', 'track'],
    ['cloud_name', 'crowd_name'],
  ];
  for (const [first, second] of typos)
    it(`reports one of ${first} and ${second}`, () =>
      void expect(warnings(pair(first, second))).to.deep.equal([second]));
  for (const [first, second] of intentionalPairs)
    it(`accepts ${first} and ${second}`, () =>
      void expect(warnings(pair(first, second))).to.deep.equal([]));

  const plurals: readonly (readonly [declared: string, set: string, typo?: string])[] = [
    ['nginx.workers: integer', 'nginx: {worker: 8}', 'worker'],
    ['nginx.worker: integer', 'nginx: {workers: 8}', 'workers'],
    ['nginx.proxies: list<string>', 'nginx: {proxy: [a]}', 'proxy'],
    ['addresses: any', 'address: a', 'address'],
    ['ports_open: integer', 'port_open: 1', 'port_open'],
    ['users: list<string>', 'user: ann'],
    ['https_port: port', 'http_port: 80'],
    ['nginx.workers: integer', 'nginx: {worker: 1, workers: 8}'],
    ['nginx.workers: integer', 'apache: {worker: 8}'],
  ];
  for (const [declared, set, typo] of plurals)
    it(`${typo ? 'reports' : 'accepts'} ${set} where ${declared} is declared`, () =>
      void expect(warnings(`variables: {${declared}}\nvars: {${set}}\nhosts: []\n`)).to.deep.equal(
        typo ? [typo] : [],
      ));

  it('reports the rarer name, wherever it is', () => {
    expect(
      warnings(
        'vars: {cluod_name: 1}\ntags:\n  a: {vars: {cloud_name: 1}}\n  b: {vars: {cloud_name: 2}}\nhosts: []\n',
      ),
    ).to.deep.equal(['cluod_name']);
    expect(
      warnings(
        'tags: {a: {vars: {cloud_name: 1}}}\nhosts:\n  - {name: gena, vars: {cluod_name: 2}}\n',
      ),
    ).to.deep.equal(['cluod_name']);
  });
  it('accepts names that are set together, set often, or have different kinds of values', () => {
    expect(
      warnings(
        'tags:\n  a: {vars: {cloud_name: 1, cluod_name: 2}}\n  b: {vars: {cluod_name: 2}}\nhosts: []\n',
      ),
    ).to.deep.equal([]);
    expect(
      warnings(
        'tags:\n  a: {vars: {cloud_name: 1}}\n  b: {vars: {cloud_name: 1}}\n  c: {vars: {cluod_name: 1}}\n  d: {vars: {cluod_name: 1}}\nhosts: []\n',
      ),
    ).to.deep.equal([]);
    expect(
      warnings(
        'tags:\n  a: {vars: {contract: {id: 1}}}\n  b: {vars: {contact: admin}}\nhosts: []\n',
      ),
    ).to.deep.equal([]);
  });
  it('only compares keys of the same map, and treats large maps as data', () => {
    expect(
      warnings(
        'tags:\n  a: {vars: {x: {cloud_name: 1}}}\n  b: {vars: {y: {cluod_name: 1}}}\nhosts: []\n',
      ),
    ).to.deep.equal([]);
    expect(
      warnings(
        'tags:\n  a: {vars: {x: {deep: {cloud_name: 1}}}}\n  b: {vars: {x: {deep: {cluod_name: 1}}}}\nhosts: []\n',
      ),
    ).to.deep.equal(['cluod_name']);
    const users = Array.from({ length: 400 }, (_, index) => `user${index}: 1`).join(', ');
    expect(
      warnings(
        `tags:\n  a: {vars: {users: {${users}, johnson: 1}}}\n  b: {vars: {users: {jhonson: 1}}}\nhosts: []\n`,
      ),
    ).to.deep.equal([]);
  });
  it('accepts declared names, and compares undeclared names with them', () => {
    expect(
      warnings(
        `variables: {cloud_name: integer, cluod_name: integer}\n${pair('cloud_name', 'cluod_name')}`,
      ),
    ).to.deep.equal([]);
    expect(
      warnings(
        'variables: {cloud_name: integer}\ntags:\n  a: {vars: {cluod_name: 1}}\n  b: {vars: {cluod_name: 1}}\nhosts: []\n',
      ),
    ).to.deep.equal(['cluod_name']);
    expect(
      warnings(
        'variables: {vmango.cloud_name: integer}\nvars: {vmango: {cluod_name: 1}}\nhosts: []\n',
      ),
    ).to.deep.equal(['cluod_name']);
  });
});
