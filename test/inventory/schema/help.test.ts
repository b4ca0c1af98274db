/** If the help suggests a replacement, applying it must fix the error. */
import { expect } from 'chai';
import { validatePath } from '../../../src/inventory/pipeline.js';
import type { Diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { memorySystem } from '../../support/memory-system.js';

const service = (components: string): string =>
  `hosts: []\nservices:\n  app:\n    order: 1\n${components.replace(/^/gm, '    ')}\n`;

const texts: readonly string[] = [
  'hosts: [gena]\n',
  'hosts:\n  - gena\n',
  'hosts: [{name: gena, transport: ssh}]\n',
  'hosts: [{name: gena, transport: docker}]\n',
  'hosts: [{name: gena, tags: web}]\ntags: {web: {}}\n',
  'hosts: [{name: gena, transport: {type: ssh, port: "22"}}]\n',
  'hosts: []\ntags: web\n',
  'hosts: []\ntags: [web, db]\n',
  'hosts: []\ntags:\n  - web\n  - db\n',
  'hosts: []\ntags: {web: {includes: base}, base: {order: -1}}\n',
  'hosts: []\ntags: {web: {order: "10"}}\n',
  'hosts: []\nexports: {a: 5, b: text, c: [x]}\n',
  'hosts: []\nexports: {a: {type: integer, value: "5"}, b: {type: string, value: 5}}\n',
  'hosts: []\ntypes: {T: {type: port, enum: ["22", 80]}, U: {type: string, enum: [1.0]}}\n',
  'hosts: [{name: gena, vars: {a: {b: "5"}, l: [1, "2"]}}]\nvariables: {a.b: integer, l: list<integer>}\n',
  'hosts: []\nsecret_sources: {default: secrets.yaml}\n',
  'hosts: []\nstate: state.json\n',
  'hosts: []\ntypes: {T: {type: integer, min: 1, max: 3}}\n',
  'hosts: []\ntypes: {T: {type: string, min: 1, maxLen: 3, regex: "^a"}}\n',
  'hosts: []\ntypes: {T: {type: string, min_length: 1, regexp: "^a"}}\n',
  'hosts: []\ntypes: {T: {type: list<string>, min: 1, max_size: 3, unique: true}}\n',
  'hosts: []\ntypes: {T: {type: map<string>, min: 1, max: 3}}\n',
  'hosts: []\ntypes: {T: {type: number, gt: 1, lt: 3, step: 1}}\n',
  'hosts: []\ntypes: {T: {type: port, ge: 1024, le: 2000}}\n',
  'hosts: []\ntypes: {T: {type: string, values: [a, b]}, U: {type: T, one_of: [a]}}\n',
  'hosts: []\ntypes: {S: {type: string}, T: {type: S, match: "^a"}}\n',
  'hosts: []\nvariables: {v: {type: integer, min: 1}, w: {type: string | integer, regex: a}}\n',
  'hosts: []\nvariables:\n  v:\n    type: {type: list<port>, maxCount: 2}\n',
  'hosts: gena\n',
  'hosts: {}\n',
  'hosts: {gena: {tags: [web]}, lanst: }\ntags: {web: {}}\n',
  'hosts: {gena: {ansible_host: 192.0.2.1}, lanst: {}}\n',
  'hosts: [{hostname: gena}]\n',
  'hosts: [{name:gena}]\n',
  'hosts: [{name: gena, host: 192.0.2.1}]\n',
  'hosts: [{name: gena, ansible_host: 192.0.2.1}]\n',
  'hosts: [{name: gena, groups: [web]}]\ntags: {web: {}}\n',
  'hosts: [{name: gena, transport: {typ: local}}]\n',
  'hosts: [{name: gena, transport: {type: ssh, username: admin, address: 192.0.2.1}}]\n',
  'hosts: [{name: gena, host_vars: {a: 1}}]\n',
  'hosts: []\ntags: {web: {precedence: 5}}\n',
  'hosts: []\ntags: {web: {ansible_group_priority: 5}}\n',
  'hosts: []\ntags: {web: {order: 5.0}}\n',
  'hosts: []\ntags: {web: {parents: [base]}, base: {order: -1}}\n',
  'hosts: []\ntags: {web: {includes: {base: {}}}, base: {order: -1}}\n',
  'hosts: []\ntags: {web: {variables: {a: 1}}}\n',
  'hosts: []\nansible: {strict: "yes", leading_separator: "off"}\n',
  'hosts: []\nansible: {service_groups: 0}\n',
  'hosts: []\nsecret_sources: {default: {type: yaml, path: secrets.yaml}}\n',
  service('binaries: {app: {type: rpm, name: app}}'),
  service('configs: {main: {dest: /etc/app.conf, content: a}}'),
  service('binaries: {app: app}'),
  service('binaries: {app: {type: rpm, package: app, version: 1.2}}'),
  service('binaries: {app: {type: deb, package: app, version: 1.2}}'),
  service('configs: {main: /etc/app.conf}'),
  service('configs: {main: {path: /etc/app.conf, template: app.j2}}'),
  service('configs: {main: {path: /etc/app.conf, template: {inline: a}, mode: 0644}}'),
  service('processes: {app: app.service}'),
  service('processes: {app: {type: systemd, unit: app.service, timeout: 5}}'),
  service('processes: {app: {type: systemd, unit: app.service, timeout: 1.5}}'),
  service('processes: {app: {type: systemd, unit: app.service, enabled: "true"}}'),
];

function diagnosticsOf(text: string): readonly Diagnostic[] {
  const system = memorySystem({ '/net/inventory.yaml': text });
  return validatePath(system, '/net/inventory.yaml').diagnostics.filter(
    ({ severity }) => severity === 'error',
  );
}

/** Applies the replacement from a diagnostic's help. Returns undefined if there is none. */
function corrected(text: string, { span, help = '' }: Diagnostic): string | undefined {
  const offered = /`([^`]*)`(?: \(.*\)|\?)?$/.exec(help)?.[1];
  if (offered === undefined) return undefined;
  const before = text.slice(0, span.start);
  const key = /^([\w-]+): /.exec(offered)?.[1];
  const withKey = key === undefined ? undefined : new RegExp(`${key}:\\s*$`).exec(before);
  const start = withKey?.index ?? (offered.startsWith('- ') ? span.start - 2 : span.start);
  const isEntry = key !== undefined && withKey === null;
  const value = isEntry ? /^: (?:\[[^\]]*\]|\{[^}]*\}|[^,}\n]*)/.exec(text.slice(span.end)) : null;
  return text.slice(0, start) + offered + text.slice(span.end + (value?.[0].length ?? 0));
}

describe('a replacement suggested in the help', () => {
  for (const text of texts)
    it(`fixes ${JSON.stringify(text)}`, () => {
      let current = text;
      let [fault] = diagnosticsOf(current);
      expect(fault, 'the text as it was').to.not.equal(undefined);
      for (let round = 0; fault !== undefined && round < 5; round++) {
        const next = corrected(current, fault);
        expect(next, `${fault.message} (${fault.help ?? 'no help'})`).to.not.equal(undefined);
        current = next ?? current;
        [fault] = diagnosticsOf(current);
      }
      expect(fault?.message, current).to.equal(undefined);
    });
});
