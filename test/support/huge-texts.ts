/** Tests that `huge-files.slow.ansible.test.ts` runs in a process of their own. */
import { expect } from 'chai';
import { findWrittenSecrets } from '../../src/base/secrecy/written-secrets.js';
import { shellWords } from '../../src/base/text/shell-words.js';
import { scanIni } from '../../src/formats/inventory-text/scan-ini.js';
import type { ErrorContext } from '../../src/formats/yaml/errors/error-context.js';
import { explainIni } from '../../src/formats/yaml/errors/explain-lines.js';
import { parseAnsibleYaml } from '../../src/formats/yaml/read/ansible-yaml.js';
import { scanJinja } from '../../src/formats/jinja/scan-jinja.js';

describe('a huge file within the limit', () => {
  const many = (text: string): string => text.repeat(9_000_000);
  const sourceOf = (text: string) => ({ path: '/a', name: 'a', text });

  for (const [title, write] of Object.entries({
    'comment lines': () => `${many('#\n')}a: 1\n`,
    'blank lines before `---`': () => `${many('\n')}---\na: 1\n`,
    'a long string in single quotes': () => `a: '${many('aa')}'\n`,
  }))
    it(`is parsed with ${title}`, () => {
      const parsed = parseAnsibleYaml(sourceOf(write()));
      expect(parsed.ok && parsed.value.kind).to.equal('map');
    });

  it('is known to be INI after its comments', () => {
    const source = sourceOf(`${many('#\n')}[web]\nweb1\n`);
    const context = { text: source.text } as ErrorContext;
    expect(explainIni(context, source)?.start).to.equal(source.text.indexOf('['));
  });

  it('is searched for secrets with blank lines after a password', () => {
    const secrets = findWrittenSecrets(`db_password: hunter22${many('\n')}port: 1\n`);
    expect(secrets.map(({ start, end }) => [start, end])).to.deep.equal([[13, 21]]);
  });

  it('is split into words with a long string in a template or on a line of INI', () => {
    const quoted = `"${many('aa')}"`;
    expect(scanJinja(`${quoted} | upper`, 'expression').length).to.equal(3);
    expect(shellWords(`a ${quoted}`)?.length).to.equal(2);
  });

  it('is scanned with a long value in INI', () => {
    const value = `a="${many('aa')}"`;
    const { targets } = scanIni(sourceOf(`web1 ${value}\n[all:vars]\n${value} # why\n`));
    expect(targets.map(({ key }) => key)).to.deep.equal(['web1', 'all:vars', 'a']);
  });
});
