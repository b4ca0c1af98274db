import { expect } from 'chai';
import { findKind, findKindOfSource, type FileKind } from '../../../src/ansible/files/file-kind.js';

type Row = readonly [name: string, text: string, inSearch: FileKind, asSource: FileKind];

const rows: readonly Row[] = [
  ['hosts.ini', '[web]\nweb1\n', 'static', 'static'],
  ['nodes.active', '[web]\nweb1 v6=2001:db8::\n', 'static', 'static'],
  ['broken.ini', '[web]\nweb1 = 1\n', 'other', 'static'],
  ['hosts.yml', 'all:\n  hosts:\n    web1:\n', 'static', 'static'],
  ['hosts.bak', 'all:\n  hosts:\n    web1:\n', 'other', 'static'],
  ['hosts.toml', '[web.hosts.web1]\n', 'static', 'static'],
  ['part.yaml', 'vars:\n  hosts: [web1]\n', 'static', 'other'],
  ['prod.yaml', 'hosts:\n  - name: web1\n', 'typed', 'typed'],
  ['prod.conf', 'hosts:\n  - name: web1\n', 'other', 'typed'],
  ['cloud.py', '#!/usr/bin/python3\n# --list, --host\n', 'dynamic', 'dynamic'],
  ['cloud.sh', '#!/bin/sh\ncat hosts.json\n', 'other', 'dynamic'],
  ['aws_ec2.yml', 'plugin: aws_ec2\n', 'dynamic', 'dynamic'],
  ['inventory.yml', '  - hosts: all\n', 'playbook', 'playbook'],
  ['hosts', '$ANSIBLE_VAULT;1.1;AES256\n6162\n', 'encrypted', 'encrypted'],
  ['values.yml', 'port: 80\n', 'other', 'other'],
];

describe('the kind of a file', () => {
  for (const [name, text, inSearch, asSource] of rows)
    it(`${name} is ${inSearch} in a search, and ${asSource} as a source`, () => {
      const file = { path: `/fleet/${name}`, text };
      expect([findKind(file), findKindOfSource(file)]).to.deep.equal([inSearch, asSource]);
    });
});
