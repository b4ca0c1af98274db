/** Files in the form that SOPS writes, and projects whose results show the rules by which they are loaded. */

/** An encrypted value. Only its form is real: `data` merely tells two values apart. */
export function encrypted(type: string, data = 'AAAA'): string {
  return `ENC[AES256_GCM,data:${data},iv:aXY=,tag:dGFn,type:${type}]`;
}

/** A file with these values and the records of SOPS. It is valid as YAML and as JSON. */
export function sopsFile(values: object, lastmodified = '2024-01-02T03:04:05Z'): string {
  const sops = { lastmodified, mac: encrypted('str', 'bWFj'), version: '3.9.0' };
  return `${JSON.stringify({ ...values, sops }, null, 2)}\n`;
}

export function enabling(plugins: string, more = ''): string {
  return `[defaults]\ninventory = hosts.ini\nvars_plugins_enabled = ${plugins}\n${more}`;
}

export const sopsLast = enabling('host_group_vars,community.sops.sops');

export interface LoadingRule {
  readonly title: string;
  readonly config: string;
  /** Each sets `origin` to its own path. SOPS encrypts those with `.sops.` or `.enc.` in their name. */
  readonly files: readonly string[];
  /** The file whose value the host gets. */
  readonly winner: string;
}

export const ruleHosts = '[web]\nweb1 ansible_connection=local\n[prod:children]\nweb\n';

export function isForSops(path: string): boolean {
  return /\.(?:sops|enc)\./.test(path);
}

export const loadingRules: readonly LoadingRule[] = [
  {
    title: 'skips the files without the plugin',
    config: enabling('host_group_vars'),
    files: ['group_vars/all.yml', 'group_vars/web.sops.yml'],
    winner: 'group_vars/all.yml',
  },
  {
    title: 'takes the first ending',
    config: sopsLast,
    files: ['host_vars/web1.yml', 'host_vars/web1.sops.yaml', 'host_vars/web1.sops.json'],
    winner: 'host_vars/web1.sops.yaml',
  },
  {
    title: 'then reads the folder, without its hidden files',
    config: sopsLast,
    files: [
      'group_vars/web.sops.yml',
      'group_vars/web/a/b.sops.yml',
      'group_vars/web/z.yml',
      'group_vars/web/z/.c.sops.yml',
    ],
    winner: 'group_vars/web/a/b.sops.yml',
  },
  {
    title: 'lets the later plugin win against a deeper group',
    config: sopsLast,
    files: ['group_vars/prod.sops.yml', 'group_vars/web.yml'],
    winner: 'group_vars/prod.sops.yml',
  },
  {
    title: 'keeps `all` below the other groups',
    config: sopsLast,
    files: ['group_vars/all.sops.yml', 'group_vars/web.yml'],
    winner: 'group_vars/web.yml',
  },
  {
    title: "lets Ansible's own plugin win if it is listed later",
    config: enabling('community.sops.sops,host_group_vars'),
    files: ['group_vars/web.sops.yml', 'group_vars/prod.yml'],
    winner: 'group_vars/prod.yml',
  },
  {
    title: 'reads only the files of SOPS if its plugin is alone',
    config: enabling('community.sops.sops'),
    files: ['group_vars/all.sops.yml', 'host_vars/web1.yml'],
    winner: 'group_vars/all.sops.yml',
  },
  {
    title: 'follows `valid_extensions`',
    config: `${sopsLast}[community.sops]\nvalid_extensions = .enc.yml\n`,
    files: ['group_vars/all.enc.yml', 'group_vars/web.sops.yml'],
    winner: 'group_vars/all.enc.yml',
  },
];

/** `vars/loaded.sops.yml` sets `of_play`, which the play sets too, and `of_file`. */
export const loadingPlay = `- hosts: web
  gather_facts: false
  vars: {of_play: plain}
  tasks:
    - community.sops.load_vars: {file: loaded.sops.yml}
    - community.sops.load_vars: {file: loaded.sops.yml, name: box}
    - debug: {msg: "{{ of_play }} {{ of_file }} {{ box.of_file }}"}
`;
