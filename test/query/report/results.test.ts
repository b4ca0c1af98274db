/** The report shows the results of templates, as the hover does. */
import { expect } from 'chai';
import { openModel } from '../../../packages/report-page/src/model.js';
import type { PageData } from '../../../packages/report-page/src/shape.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const files = {
  '/inventory.yaml': 'hosts: [{name: a}, {name: b}, {name: c, vars: {port: 81}}]\n',
  '/group_vars/all.yml': `port: 80
url: "http://{{ inventory_hostname }}"
listen: "*:{{ port }}"
db_password: hunter2
login: "app/{{ db_password }}"
memory: "{{ ansible_memtotal_mb }}"
`,
};

describe('in the report,', () => {
  let page: string;
  const valuesOf = (path: string) => {
    const data = /<script[^>]*type="application\/json"[^>]*>(.*?)<\/script>/s.exec(page)?.[1];
    const model = openModel(JSON.parse(data ?? '') as PageData);
    return model.data.hosts.map((_host, at) =>
      model.leavesOf(at).find((leaf) => leaf.path === path),
    );
  };

  before(async () => {
    page = (await runCommandLine(memorySystem(files), ['report', '-o', '-'])).stdout;
  });

  it('each host has its own result, and keeps the template', () => {
    expect(valuesOf('url').map((leaf) => leaf?.value)).to.deep.equal([
      '"http://a"',
      '"http://b"',
      '"http://c"',
    ]);
    expect(valuesOf('listen').map((leaf) => leaf?.value)).to.deep.equal([
      '"*:80"',
      '"*:80"',
      '"*:81"',
    ]);
    expect(valuesOf('listen')[2]?.winners[0]?.text).to.equal('"*:{{ port }}"');
  });

  it('a result that reads a secret is hidden', () => {
    expect(valuesOf('login')[0]).to.include({ value: '"<redacted>"', isSecret: true });
    expect(page).to.not.include('hunter2');
  });

  it('a template that needs a run stays as it is written, and is marked', () => {
    expect(valuesOf('memory')[0]).to.include({
      value: '"{{ ansible_memtotal_mb }}"',
      isEvaluated: false,
      isUnevaluated: true,
    });
    for (const name of ['port', 'url']) expect(valuesOf(name)[0]?.isUnevaluated).to.equal(false);
  });
});
