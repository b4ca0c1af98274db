/** Which files the extension sends to the server, whatever their language. */
import { expect } from 'chai';
import picomatch from 'picomatch';
import { projectSelector } from '../src/selectors.js';

const isSelected = picomatch(
  projectSelector.flatMap((filter) => ('pattern' in filter ? filter.pattern : [])),
);

describe('the files that the extension selects by their path', () => {
  for (const [path, expected] of Object.entries({
    'site.yml': true,
    'roles/web/handlers/main.yaml': true,
    'roles/web/defaults/main.json': true,
    'roles/web/templates/html/index.html': true,
    'files/motd.j2': true,
    'group_vars/web/vars.json': true,
    'host_vars/web1.example.org': true,
    'inventories/prod/web.eu': true,
    'lab.ini': true,
    'hosts.dev': true,
    production: true,
    'README.md': false,
    'library/module.py': false,
    'roles/web/files/index.html': false,
  }))
    it(`${expected ? 'include' : 'leave out'} ${path}`, () => {
      expect(isSelected(`/project/${path}`)).to.equal(expected);
    });
});
