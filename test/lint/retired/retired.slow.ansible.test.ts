/** The oldest and the newest Ansible confirm what `lint` says of facts, settings and deprecated words. */
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { explainWrongKey } from '../../../src/analysis/templates/fact-keys.js';
import { ansibleVersions, isAtLeast, type Ansible } from '../../support/ansible.js';
import { createProject, listFindings, systemWith } from '../../support/lint-findings.js';
import type { Files } from '../../support/repository.js';
import {
  deprecationPlaybook,
  deprecationRows,
  keyRows,
  projectOfReads,
  settingRows,
  variableRows,
  type ReadRow,
} from './rows.js';

async function play(ansible: Ansible, files: Files): Promise<string> {
  const cwd = createProject({
    ...files,
    hosts: `web1 ansible_connection=local ansible_python_interpreter=${ansible.interpreter}\n`,
  });
  const args = ['-i', 'hosts', 'site.yml'];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, {
    cwd,
    env: { ANSIBLE_DEPRECATION_WARNINGS: 'true' },
  });
  expect(code, stdout + stderr).to.equal(0);
  return stdout + stderr;
}

function expectDefined(output: string, rows: readonly ReadRow[]): void {
  const defined = rows.filter((_, index) => output.includes(`"row ${index} True"`));
  expect(defined).to.deep.equal(rows.filter(([, finding]) => finding === undefined));
}

/** Prints one line for each file, with the values of the settings that the rows try to set. */
const readSettings = `
import sys, yaml
from ansible.config.manager import ConfigManager
from ansible.plugins.doc_fragments.result_format_callback import ModuleDocFragment
options = yaml.safe_load(ModuleDocFragment.DOCUMENTATION)['options']
for path in sys.argv[1:]:
    config = ConfigManager(path)
    config.initialize_plugin_configuration_definitions('callback', 'default', options)
    names = ['COLLECTIONS_PATHS', 'CALLBACKS_ENABLED', 'DEFAULT_FORKS']
    values = [config.get_config_value(name) for name in names]
    values.append(config.get_config_value('result_format', plugin_type='callback', plugin_name='default'))
    print(*(value[0] if isinstance(value, list) and value else value for value in values))
`;

const cores = await ansibleVersions();

for (const ansible of new Set([...cores.slice(0, 1), ...cores.slice(-1)]))
  describe(`facts and retired words in ${ansible.label}`, () => {
    it('lacks the reported keys and variables, and has the others', async () => {
      const rows = [...keyRows, ...variableRows];
      const files = projectOfReads(rows, 'inject_facts_as_vars = false');
      const listKeys = `    - debug: {msg: "keys {{ ansible_facts | join(' ') }}"}\n`;
      const output = await play(ansible, {
        ...files,
        'site.yml': `${files['site.yml'] ?? ''}${listKeys}`,
      });
      expectDefined(output, rows);
      const keys = /"keys (.*)"/.exec(output)?.[1]?.split(' ') ?? [];
      expect(keys.filter(explainWrongKey)).to.have.members(['limit', 'port', 'version']);
    });

    it('runs the deprecated words, and warns of them since 2.19', async () => {
      const facts = `    - {setup: {gather_subset: ['!all']}}
    - {template: {src: label.j2, dest: "{{ playbook_dir }}/label"}, vars: {ansible_managed: variable}}
    - {debug: {msg: "{{ lookup('file', 'label') }} {{ ansible_system is string }}"}}
`;
      const output = await play(ansible, {
        'ansible.cfg': '[defaults]\nansible_managed = setting\n',
        'site.yml': deprecationPlaybook + facts,
        'label.j2': '{{ ansible_managed }}',
      });
      const isNew = isAtLeast(ansible, 2, 19);
      expect(output).to.include(isNew ? '"variable True"' : '"setting True"');
      expect(
        deprecationRows.filter((_, index) => output.includes(`site.yml:${index + 5}:`)),
      ).to.deep.equal(deprecationRows.filter(([, isDeprecated]) => isNew && isDeprecated));
      for (const warning of [
        /INJECT_FACTS_AS_VARS.* version 2\.24/,
        /play_hosts.* version 2\.23/,
        /templating delimiters.* version 2\.23/,
        /DEFAULT_MANAGED_STR.*\n.* version 2\.23/,
      ])
        expect(warning.test(output), `${warning.source} in ${output}`).to.equal(isNew);
    });

    it('ignores the dead settings, and reads the others', async () => {
      const files = settingRows.map(([text], index): [string, string] => [`${index}.cfg`, text]);
      const cwd = createProject(Object.fromEntries(files));
      const paths = files.map(([name]) => join(cwd, name));
      const { stdout, stderr } = await ansible.run('python', ['-c', readSettings, ...paths]);
      const lines = stdout.split('\n');
      expect(
        settingRows.filter(([, value], index) => lines[index]?.split(' ').includes(value)),
        stderr,
      ).to.deep.equal(
        settingRows.filter(([, , finding, since = 0]) => !finding || !isAtLeast(ansible, 2, since)),
      );
    });

    it('decides whether `collections_paths` is a hint or a warning', async () => {
      const files = {
        'inventory.yaml': 'hosts: [{name: web1}]\n',
        'ansible.cfg': '[defaults]\ncollections_paths = shelf\n',
      };
      const system = systemWith(files, { PATH: dirname(ansible.interpreter) });
      const findings = await listFindings(system, ['inventory.yaml']);
      expect(findings.map(({ code, severity }) => `${severity} ${code}`)).to.deep.equal([
        `${isAtLeast(ansible, 2, 19) ? 'warning' : 'hint'} lint/dead-setting`,
      ]);
    });
  });
