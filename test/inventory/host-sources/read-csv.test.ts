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
    'a column in a code page that nothing reads': Buffer.concat([
      Buffer.from(semicolons.replace('note\n', 'note;remark\n').trimEnd()),
      Buffer.from(';Küche', 'latin1'),
    ]),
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

describe('the encoding of a source', () => {
  const get = (options: string, content: string) =>
    runCommandLine(
      memorySystem({
        '/inventory.yaml': `host_sources:\n  racks: {file: table, ${options}}\nhosts: [{each: racks, name: "\${racks.name}", vars: {city: "\${racks.city}"}}]\n`,
        '/table': Buffer.from(content, 'latin1'),
      }),
      ['get', 'web1', 'city'],
    );
  const fields = 'fields: {name: hostname, city: string}';
  const from = (key: string) =>
    `type: csv, fields: {name: hostname, city: {type: string | null, from: "record['${key}'] | trim"}}`;
  const moscow = '\xcc\xee\xf1\xea\xe2\xe0';

  const readable: [title: string, options: string, content: string, city: string][] = [
    [
      'Windows-1251',
      `type: csv, encoding: windows-1251, ${fields}`,
      `name,city\nweb1,${moscow}`,
      'Москва',
    ],
    [
      'the euro of Windows-1252',
      `type: csv, encoding: CP1252, ${fields}`,
      'name,city\nweb1,3 \x80',
      '3 €',
    ],
    [
      'Shift JIS',
      `type: csv, encoding: shift_jis, ${fields}`,
      'name,city\nweb1,\x93\x8c\x8b\x9e',
      '東京',
    ],
    [
      'JSON',
      `type: json, encoding: latin1, ${fields}`,
      '[{"name": "web1", "city": "K\xf6ln"}]',
      'Köln',
    ],
    [
      'a mark that contradicts the key',
      `type: csv, encoding: latin1, ${fields}`,
      '\xef\xbb\xbfname,city\nweb1,K\xc3\xb6ln',
      'Köln',
    ],
    ['U+FFFD in valid UTF-8', `type: csv, ${fields}`, 'name,city\nweb1,\xef\xbf\xbd', '\ufffd'],
    [
      'a damaged row that `where` leaves out',
      `type: csv, where: name == 'web1', ${fields}`,
      `name,city\nweb1,Kazan\nweb2,${moscow}`,
      'Kazan',
    ],
    [
      'a damaged cell beside `record[…]`',
      from('The City'),
      `name,The City,Gr\xf6\xdfe\nweb1,Kazan,${moscow}`,
      'Kazan',
    ],
  ];
  for (const [title, options, content, city] of readable)
    it(`reads ${title}`, async () => {
      expect(await get(options, content)).to.deep.include({ exitCode: 0, stdout: `${city}\n` });
    });

  const refused: [title: string, options: string, content: string, message: RegExp][] = [
    [
      'a cell of a field',
      `type: csv, ${fields}`,
      `name,city\nweb1,${moscow}`,
      /the cell `city` on line 2 is not valid UTF-8[^]*"CSV UTF-8".*`encoding`/,
    ],
    [
      'a cell despite `invalid: skip`',
      `type: csv, invalid: skip, ${fields}`,
      `name,city\nweb1,a\nweb2,${moscow}`,
      /line 3 is not valid UTF-8/,
    ],
    [
      'a cell of `where`',
      `type: csv, where: state != 'gelöscht', ${fields}`,
      'name,city,state\nweb1,a,gel\xf6scht',
      /the cell `state` on line 2/,
    ],
    [
      'the name of a column that is read',
      from('Größe'),
      'name,Gr\xf6\xdfe\nweb1,a',
      /the header is not valid UTF-8/,
    ],
    [
      'JSON',
      `type: json, ${fields}`,
      '[{"name": "web1", "city": "K\xf6ln"}]',
      /not valid UTF-8[^]*`encoding`/,
    ],
    [
      'an unknown name',
      `type: csv, encoding: ansi, ${fields}`,
      'name,city\nweb1,a',
      /unknown encoding `ansi`/,
    ],
  ];
  for (const [title, options, content, message] of refused)
    it(`refuses ${title}`, async () => {
      const { exitCode, stdout, stderr } = await get(options, content);
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: 1, stdout: '' });
      expect(stderr).to.match(message);
    });
});
