/**
 * The pieces of random templates, each of whole lines. Only a name with `run_` or `ansible_` depends on a run.
 * `#` stands for a new number, so that few lines are alike.
 */
import type { Draft } from '../law/draft.js';

const decided = [
  'option# on\n',
  '[section#]\n',
  'port# {{ port }}\n',
  'size# {{ size }} {{ port + size }}\n',
  'url# {{ url }}\n',
  'name# {{ inventory_hostname }} {{ group_names | join("+") }}\n',
  'label# {{ label | upper }} {{ extra | default("none") }}\n',
  'note# {{ ansible_managed }}\n',
  '{% if is_on %}\nstate# on\n{% elif port > 500 %}\nstate# high\n{% else %}\nstate# off\n{% endif %}\n',
  '{% if "web" in group_names %}\nweb# {{ label }}\n{% endif %}\n',
  '{% if extra is defined %}\nextra# {{ extra }}\n{% endif %}\n',
  'peers# {% for peer in peers %}{{ peer }}{{ "" if loop.last else "," }}{% endfor %};\n',
  '{% for key, value in limits | dictsort %}\n  limit# {{ key }} {{ value }}\n{% endfor %}\n',
  '{% for user in users if user.uid > 300 %}\nuser# {{ loop.index }} {{ user.name }}\n{% else %}\nnobody#\n{% endfor %}\n',
  '{% for user in users %}\nlogin# {{ user.name }} {{ user.pin }} {{ user.uid }}\n{% endfor %}\n',
  '{% for host in groups.web %}\npeer# {{ host }}:{{ hostvars[host].port }}\n{% endfor %}\n',
  'labels# {{ groups.all | sort | map("extract", hostvars, "label") | join(" ") }}\n',
  'db# {{ hostvars[groups.db[0]].url }} {{ groups.db | length }}\n',
  '{% set total = port * 2 %}\ntotal# {{ total }}\n',
  '{% set text %}{{ label }}-{{ size }}{% endset %}\ntext# {{ text }}\n',
  '{% set all = [] %}\n{% for peer in peers %}\n{% set _ = all.append(peer ~ port) %}\n{% endfor %}\nall# {{ all | join(" ") }}\n',
  '{% set sum = namespace(n=0) %}\n{% for user in users %}\n{% set sum.n = sum.n + user.uid %}\n{% endfor %}\nsum# {{ sum.n }}\n',
  '{% macro pair(key, value=size) %}\n{{ key }} is {{ value }}\n{% endmacro %}\n{{ pair("a#", label) }}{{ pair("b#") }}\n',
  '{% from "macros.j2" import listen %}\n{{ listen(port) }}\n',
  '{% include "part.j2" %}\n',
  'part# {{ lookup("template", "part.j2") | indent(2) }}\n',
  'key# {{ lookup("file", "key.txt") }}\n',
  'limits#:\n{{ limits | to_nice_yaml(indent=2) }}\n',
  'flow# {{ {"port": port, "peers": peers, "sig": signing} | to_yaml }}\n',
  'json# {{ limits | to_json }} {{ peers }}\n',
  '{{ users | to_nice_json }}\n',
  'trim# {{ label -}}  \n  {{- port }} {# remark #}{{ is_on }}\n',
  'sign# {{ signing }} {{ port }}\n',
  'mixed# {{ (signing ~ ":" ~ label) | lower }}\n',
  'dsn# db://app:{{ db_password }}@{{ label }}:{{ port }}\n',
  'api# {{ api_key }} {{ port }}\n',
  'seal# {{ sealed }} {{ label }}\n',
  'seal# {{ hostvars[groups.db[0]].sealed | b64encode }}\n',
];

const open = [
  'fqdn# {{ ansible_fqdn }} {{ port }}\n',
  'memory# {{ ansible_facts.memtotal_mb // size }}\n',
  'address# {{ run_url }}\n',
  'system# {{ run_package }}\n',
  'tier# {{ run_tier | default(label) }}\n',
  'probe# {{ run_probe.stdout }}\n',
  '{% if ansible_facts.memtotal_mb > port * 8 %}\nthreads# {{ size }}\n{% else %}\nthreads# 1\n{% endif %}\n',
  '{% if is_on and ansible_os_family == "Debian" %}\napt# {{ label }}\n{% elif size > 500 %}\nbig#\n{% endif %}\n',
  '{% for run_disk in ansible_facts.disks %}\ndisk# {{ run_disk }} {{ size }}\n{% endfor %}\n',
  '{% for peer in peers if ansible_facts.memtotal_mb > port %}\nnear# {{ peer }}\n{% endfor %}\n',
  '{% for host in groups.web %}\nnode# {{ hostvars[host].ansible_fqdn }}\n{% endfor %}\n',
  '{% set run_n = size %}\n{% if ansible_os_family == "Debian" %}\n{% set run_n = port %}\n{% endif %}\nn# {{ run_n }}\n',
  '{% set run_all = [label] %}\n{% for run_disk in ansible_facts.disks %}\n{% set _ = run_all.append(run_disk ~ port) %}\n{% endfor %}\nall# {{ run_all | join(" ") }}\n',
  'choice# {{ label if ansible_os_family == "Debian" else port }}\n',
  'sized# {{ {"Debian": port, "RedHat": size}[ansible_os_family] }}\n',
  '{% from "macros.j2" import listen %}\n{{ listen(ansible_fqdn) }}\n',
  'facts# {{ {"name": ansible_fqdn, "limits": limits} | to_json }}\n',
];

export function buildPiece(draft: Draft): string {
  const piece = draft.pick(!draft.isDecided && draft.chance(35) ? open : decided);
  return piece.replaceAll(/(?<=\w)#/g, () => draft.unique(''));
}

/** `secretPattern` finds it. */
export function buildSecret({ unique, below }: Draft): string {
  return `${unique('hush')}x${1000 + below(9000)}`;
}

export const secretPattern = /hush\d+x\d+/i;

/** Lines of a script, whose ends change with a variable. */
const commands = [
  `PGPASSWORD='SECRET "SECRET' psql -p`,
  'mysql --password="SECRET SECRET" --port',
  `curl -H "X-Api-Key: SECRET it's SECRET" --retry`,
  'echo password=SECRET SECRET >',
  "echo 'bob:SECRET SECRET' | chpasswd #",
  "PGPASSWORD=SECRET's SECRET psql -p",
];

/** `hasRival` leaves out the secret that no name gives away, since all lines may change with the writer. */
export function buildTemplate(draft: Draft, hasRival: boolean): string[] {
  const pieces = Array.from({ length: 2 + draft.below(4) }, () => buildPiece(draft));
  const insert = (line: string): unknown => pieces.splice(draft.below(pieces.length + 1), 0, line);
  // An include ends without a line break, and a changed line shows all the text that its templates have.
  if (!hasRival) insert(`\nseed ${buildSecret(draft)}\n`);
  if (draft.chance(40)) insert(writeLogin(buildSecret(draft)));
  return pieces;
}

/** A setting and a command that have a password. Its last digits choose the command. */
function writeLogin(secret: string): string {
  const command = commands[Number(secret.slice(-4)) % commands.length] ?? '';
  return `password = ${secret}\n${command.replaceAll('SECRET', secret)} {{ port }}\n`;
}
