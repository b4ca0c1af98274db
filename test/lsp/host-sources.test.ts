/** Host sources in the editor. */
import { expect } from 'chai';
import { complete } from '../../src/lsp/complete/complete.js';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { definitionsAt, mentionAt, mentionsOf } from '../../src/lsp/navigate/navigate.js';
import { toDiagnostic } from '../../src/lsp/protocol/convert.js';
import { edit, places } from '../support/editor/editing.js';

const declarations = `types:
  Role: {enum: [web, db]}
tags: {web: {order: 1}, db: {order: 1}}
host_sources:
  racks:
    type: csv
    file: hosts.csv
    description: The machine room
    fields:
      name: hostname
      ip: {type: ip, from: address}
      port: port | null
      role: Role
      note: string
  cloud: {type: json, command: [./never-run], max_age: 0s, fields: {id: hostname, disk: {size: integer}}}
hosts:
`;
const csv = 'name,address,port,role,note\na,192.0.2.1,22,web,hunter2\nb,192.0.2.2,,db,x\n';

function open(entry: string, head = declarations) {
  const editing = edit({ 'inventory.yaml': `${head}  - ${entry}\n`, 'hosts.csv': csv });
  return { ...editing, located: editing.located(), analyses: editing.session.analyses() };
}

describe('the editor, for a host source,', () => {
  for (const [entry, labels] of [
    ['{each: |>}', ['racks', 'cloud']],
    ['{name: a, amends: |>}', ['racks', 'cloud', 'true', 'false']],
    ['{each: racks, name: "${|>"}', ['racks']],
    ['{name: "${cloud.|>", each: cloud}', ['id', 'disk']],
    ['each: racks\n    name: ${racks.|>', ['name', 'ip', 'port', 'role', 'note']],
    ['{each: racks, name: x, tags: ["${racks.|>"]}', ['role']],
    ['{each: cloud, name: x, vars: {size: "${cloud.disk.|>"}}', ['size']],
    ['{each: racks, name: x, transport: {type: ssh, port: |>}}', ['racks.port']],
    ['{each: racks, name: x}\n  - {name: y, vars: {a: "${|>"}}', []],
  ] as const)
    it(`completes ${JSON.stringify(entry)}`, () => {
      const editing = open(entry);
      const offers = complete(editing, editing.text, editing.offset);
      expect(offers.map(({ label }) => label)).to.deep.equal(labels);
    });

  for (const [entry, hover, definition] of [
    ['{each: ra|>cks, name: "${racks.name}"}', 'The machine room\n\n2 records', '5:3 "racks"'],
    ['{each: cloud, name: "${cl|>oud.id}"}', 'refresh cloud', '15:3 "cloud"'],
    [
      '{each: racks, name: "h-${racks.i|>p}"}',
      '`ip`: `ip`\n\nfrom `address`\n\nvalues: `192.0.2.1`, `192.0.2.2`',
      '11:7 "ip"',
    ],
    ['{each: racks, name: "${racks.name}", tags: ["${racks.ro|>le}"]}', '`Role`', '13:7 "role"'],
    [
      '{each: racks, name: "${racks.name}", vars: {a: "${racks.no|>te}"}}',
      '`string`',
      '14:7 "note"',
    ],
    ['{each: cloud, name: x, vars: {a: "${cloud.disk.si|>ze}"}}', '`integer`', '15:83 "disk"'],
  ] as const)
    it(`describes and finds the name in ${entry}`, () => {
      const { system, located, offset, analyses } = open(entry);
      expect(hoverAt(located, offset, analyses)?.text)
        .to.include(hover)
        .and.not.include('hunter2');
      expect(places(definitionsAt(system, located, offset, analyses))).to.deep.equal([
        `inventory.yaml:${definition}`,
      ]);
    });

  it('counts the type of a field as a use of that type', () => {
    const { located, offset, analyses } = open('{name: x}', declarations.replace('Role', 'Ro|>le'));
    const mention = mentionAt(located, offset);
    expect(mention && mentionsOf(mention, analyses)).to.have.length(2);
  });

  it('shows a bad record on its line, until it is corrected', () => {
    const { session } = open('{each: racks, name: "${racks.name}"}|>');
    session.put('/fleet/hosts.csv', csv.replace('192.0.2.2', 'nowhere'));
    const faults = session.update().get('/fleet/hosts.csv') ?? [];
    expect(faults.map((fault) => toDiagnostic(fault, { uriOf: String }).range)).to.deep.equal([
      { start: { line: 2, character: 0 }, end: { line: 2, character: 15 } },
    ]);
    session.put('/fleet/hosts.csv', csv);
    expect(session.update().get('/fleet/hosts.csv')).to.deep.equal([]);
  });
});
