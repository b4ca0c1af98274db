/** A table gives the same hosts however a spreadsheet has saved it. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const inventory = `
types: {Role: {enum: [web, db]}}
host_sources:
  racks:
    type: csv
    file: hosts.csv
    fields: {host_name: hostname, port: port | null, roles: {type: list<Role>, separator: [",", " "]}, backup: boolean, note: string | null}
tags: {web: {}, db: {}}
hosts:
  - each: racks
    name: \${racks.host_name}
    tags: ["\${racks.roles}"]
    vars: {ssh: "\${racks.port}", backup: "\${racks.backup}", note: "\${racks.note}"}
`;
const clean =
  'host_name,port,roles,backup,note\nweb1,22,"web,db",true,"Küche, 3 €"\ndb1,,,false,"a\n""b"""\n';
const semicolons =
  'host_name;port;roles;backup;note\nweb1;22;web,db;true;Küche, 3 €\ndb1;;;false;"a\n""b"""\n';

function list(csv: string | Uint8Array) {
  return runCommandLine(memorySystem({ '/inventory.yaml': inventory, '/hosts.csv': csv }), [
    '--list',
  ]);
}

describe('a CSV source', () => {
  it('converts cells to their declared types', async () => {
    const { _meta } = JSON.parse((await list(clean)).stdout) as { _meta: { hostvars: object } };
    expect(_meta.hostvars).to.deep.equal({
      web1: {
        backup: true,
        inventory_services: [],
        inventory_tags: ['db', 'web'],
        note: 'Küche, 3 €',
        ssh: 22,
      },
      db1: { backup: false, inventory_services: [], inventory_tags: [], note: 'a\n"b"', ssh: null },
    });
  });

  const variants: Record<string, string | Uint8Array> = {
    semicolons,
    tabs: semicolons.replaceAll(';', '\t'),
    'a sep= line': `sep=;\n${semicolons}`,
    'a byte-order mark and CRLF': `\ufeff${clean.replaceAll('\n', '\r\n')}`,
    'CR alone': clean.replaceAll('\n', '\r'),
    'UTF-16': Buffer.from(`\ufeff${semicolons.replaceAll(';', '\t')}`, 'utf16le'),
    'Windows-1252': Buffer.from(semicolons.replace('€', '\x80'), 'latin1'),
    'a title with commas above the header': `Servers, racks, and more;;;;\n;;;;\n${semicolons}`,
    'empty rows and trailing separators': `${semicolons.replace('note\n', 'note;;\n\n').replace('€\n', '€;;\n')};;;;\n \n`,
    'blanks around cells': clean.replace('web1,22,"web,db",', ' web1\u00a0, 22 , "web, db" , '),
    'headings for people': clean.replace('host_name,port,roles', '"Host Name",PORT, Roles '),
    'formatted values': semicolons
      .replace('22;web,db;true', '22.0;Web DB;TRUE')
      .replace('false', 'No'),
    'no final line break': clean.trimEnd(),
  };
  for (const [title, csv] of Object.entries(variants))
    it(`gives the same hosts with ${title}`, async () => {
      expect(await list(csv)).to.deep.equal(await list(clean));
    });

  const faults: [title: string, csv: string, message: string][] = [
    ['an empty file', '', 'has no usable records'],
    [
      'an unclosed quote',
      `${clean}a,1,web,true,"x\nb,1,web,true,y\n`,
      'the row on line 5 has a quoted cell',
    ],
    [
      'a column that exists twice',
      clean.replace('note', 'note,port'),
      'the columns 2 and 6 are both named `port`',
    ],
    ['a number with thousands', clean.replace(',22,', ',22.000,'), 'expected a port'],
    ['a table without a header', clean.slice(clean.indexOf('\n')), 'has no column `host_name`'],
  ];
  for (const [title, csv, message] of faults)
    it(`rejects ${title}`, async () => {
      const { exitCode, stdout, stderr } = await list(csv);
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: 1, stdout: '' });
      expect(stderr).to.include(message);
    });
});
