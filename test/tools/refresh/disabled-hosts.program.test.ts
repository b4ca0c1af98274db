/** `refresh` does not let a disabled host come back under another name. */
import { expect } from 'chai';
import { sourceProject } from '../../support/sources.js';

describe('refresh with a disabled host', function () {
  it('refuses a new name for a disabled host, until the amendment has it', async () => {
    const disabling = (name: string): string => `host_sources:
  cmdb: {type: csv, command: [cat, h.csv], fields: {name: hostname, ip: ip}}
hosts:
  - {each: cmdb, name: "\${cmdb.name}", transport: {host: "\${cmdb.ip}"}}
  - {name: ${name}, amends: cmdb, disabled: true}
`;
    const table = (row: string): string => `name,ip\nweb1,192.0.2.2\n${row}\n`;
    const project = sourceProject({
      'inventory.yaml': disabling('dc1'),
      'h.csv': table('dc1,192.0.2.1'),
    });
    expect((await project.run('refresh')).exitCode).to.equal(0);
    project.write('h.csv', table('zeus,192.0.2.3'));
    expect((await project.run('refresh', '--dry-run')).exitCode).to.equal(0);
    project.write('h.csv', table('zeus,192.0.2.1'));
    const { exitCode, stderr } = await project.run('refresh');
    expect(exitCode).to.equal(1);
    expect(stderr).to.include('disabled `dc1`, and plays would reach it as `zeus`');
    expect(await project.hosts()).to.deep.equal(['web1']);
    project.write('inventory.yaml', disabling('zeus'));
    expect((await project.run('refresh')).exitCode).to.equal(0);
    expect(project.read('.inventory.hosts/cmdb.json')).to.include('zeus');
    expect(await project.hosts()).to.deep.equal(['web1']);
  });
});
