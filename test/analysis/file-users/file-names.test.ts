/** The words of a file that may name other files. `*` is any text, and the folders to search follow a name. */
import { expect } from 'chai';
import {
  inRole,
  listNamesInTemplate,
  listNamesInYaml,
  type FileName,
} from '../../../src/analysis/file-users/file-names.js';
import { wildcard } from '../../../src/analysis/jinja/name-pattern.js';

const source = (text: string) => ({ path: '/p/a', name: 'a', text });

/** The dash of an item counts as a word, and names no file. */
const isName = ({ path }: FileName): boolean => path !== '-';

function describeNames(names: readonly FileName[]): string {
  const texts = names.filter(isName).map(({ path, folders }) => {
    const name = path.replaceAll(wildcard, '*').replaceAll(inRole, 'ROLE');
    return folders === undefined ? name : `${name} (${folders.join(' ')})`;
  });
  return [...new Set(texts)].join(', ');
}

const content = '(files templates)';

describe('the names of files', () => {
  for (const [text, names] of [
    ['# src: a\n  # src: b\nsrc: c#d', `c ${content}, d ${content}`],
    ['ansible.builtin.include_vars: a', 'a (vars)'],
    ['include_vars:\n  file: a\n  dir: b', 'a (vars tasks), b (vars tasks)'],
    ['file: a', 'a'],
    ['file: a b.conf\rdest: c', 'a, b.conf, a b.conf'],
    ['vars_files:\n  - a\n\n  - b\nother: c', 'a (vars), b (vars), c'],
    ['- with_fileglob:\n    - a*\n  other: b', `a* ${content}, b`],
    ['src: >-\n  a\nother: b', `a ${content}, b`],
    ['script: |\n  a', `a ${content}`],
    ['template:\n  mode: a', 'a'],
    ['src: a\n  b', `a ${content}, b`],
    ['src: "{{ item.name }}"\nwith_items: [a]', 'a'],
    ['src: "{{item}}"\nloop:\n  - a', 'a'],
    ['src: "{{ item }}"\nwith_items:\n  - "{{ all }}"', `* ${content}, *`],
    ['src: "{{ item }}"\nloop: "{{ all }}"', `* ${content}, *`],
    ['src: "{{ item }}"', `* ${content}`],
    ['src: "{{ name }}"\nloop: [a]', `* ${content}, a`],
    ['src: "{{ item | lower }}"\nloop: [a]', `* ${content}, a`],
    [`a: "{{ b | default('conf/c.ini') | default('word') }}"`, 'conf/c.ini, *'],
    [
      'src: "{{ playbook_dir }}/{{ role_path }}/{{ my_role_path }}/{{ inventory_dir_a }}"',
      `./ROLE/*/* ${content}`,
    ],
    ['dest: a\nwhen: b\ndestination: c\nmy_role: d', 'c, d'],
    ['path: "{{ home }}/a"\npath: b/{{ name }}', 'b/*/'],
    ['conf_dirs: a\nsource: b\ndirty: c', 'a/, b/, c'],
    ['name: Copy a file\nfail_msg: it is missing\nname: a.conf\nnames: b c', 'a.conf, b, c'],
    ['name: one two=a', 'one, a'],
    ['hostname: a b', 'a, b'],
    ['- {name:  a.conf }', 'a.conf'],
    ['src: "{{ item }}"\nwith_items: "{{ all }}"', `* ${content}, *`],
    ['src: "{{ item }}"\nloop: >-\n  {{ all }}', `* ${content}, *`],
    ['src: "{{ item }}"\nloop:\n  -   >\n    {{ all }}', `* ${content}, *`],
    ['src: |\n  a', `a ${content}`],
    ['script: a\n  b', `a ${content}, b`],
  ] as const)
    it(`in ${JSON.stringify(text)}`, () => {
      expect(describeNames(listNamesInYaml(source(text)))).to.equal(names);
    });

  for (const [text, names] of [
    ['{%- include "a" ignore missing %} {%import "b" as c %}', 'a (templates), b (templates)'],
    ["{{ lookup('file', 'a') }} b", `a ${content}`],
    ["{{ lookup('first_found', 'a') }}", 'a (files templates vars tasks)'],
    ["{{ lookup('pipe', 'cat  a') }}", 'cat  a, cat, a'],
    ['{{ q("file", "dir/" ~ name ~ ".pub", "other") }}', `dir/*.pub ${content}, other ${content}`],
    [
      "{{ lookup('file', 'a' if b else 'c', errors='d') }}",
      `a ${content}, * ${content}, c ${content}, d ${content}`,
    ],
    ["{{ lookup('file', 'a/%s-{0}-{}' | format(b)) }}", `a/*-*-* ${content}`],
    [
      "{{ lookup('file', 'a/' ~ (b | default('c')) ~ '.d') ~ 'e' }}",
      `a/**.d ${content}, c ${content}`,
    ],
    ["{{ lookup('file', 'a/' ~ notify ~ '.b' ~ elsewhere) }}", `a/*.b* ${content}`],
    ["{{ lookup('file', role_path_a ~ '/' ~ my_playbook_dir) }}", `*/* ${content}`],
    ["{{ lookup('file', playbook_dir + '/a' | lower ~ b) }}", `./a* ${content}`],
  ] as const)
    it(`in ${text}`, () => {
      expect(describeNames(listNamesInTemplate(source(text)))).to.equal(names);
    });

  it('belong to their item of a list, unless it has an anchor', () => {
    const names = listNamesInYaml(source('- src: a\n- src: &b b\n- src: c\n')).filter(isName);
    const starts = Object.fromEntries(names.map(({ path, range }) => [path, range?.start]));
    expect(starts).to.deep.equal({ a: 0, b: undefined, c: 21 });
  });
});
