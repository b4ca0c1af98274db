/** Which files the server treats as inventories, and where it looks for them. */
import { expect } from 'chai';
import type { WorkspaceEdit } from 'vscode-languageserver-protocol';
import { uriOf, useEditors, type Files } from '../support/editor/protocol-editor.js';

/** The first file is open. */
const foreignFiles: Readonly<Record<string, Files>> = {
  'GitLab CI': {
    '.gitlab-ci.yml':
      'include:\n  - local: ci.yml\nvariables:\n  A: b\nservices:\n  - name: postgres\ntest:\n  script: [make]\n',
  },
  'GitLab CI that only includes': {
    '.gitlab-ci.yml': 'include: [ci.yml]\n',
    'ci.yml': 'test: {tags: [docker]}\n',
  },
  'a file that GitLab CI includes': {
    'ci.yml': 'test: {script: [make]}\n',
    '.gitlab-ci.yml': 'include: [ci.yml]\n',
  },
  Compose: {
    'compose.yaml':
      'include: [db.yaml]\nservices:\n  web:\n    image: nginx\n    configs: [a]\n    deploy: {update_config: {order: start-first}}\n',
  },
  'values of a Helm chart': {
    'values.yaml':
      'image: x\nreplicas: 1\ningress: true\nhosts:\n  - name: a\ntags:\n  web: true\n',
  },
  "Ansible's YAML inventory": { 'inventory.yaml': 'all:\n  hosts:\n    web1:\n' },
  'another inventory plugin': { 'inventory.yml': 'plugin: amazon.aws.aws_ec2\n' },
  'a playbook': { 'inventory.yml': '- hosts: all\n  tasks: []\n' },
};

/** The first file is open, and the last one is its inventory. */
const ownFiles: Readonly<Record<string, Files>> = {
  'a plugin line': { 'prod.yaml': 'plugin: inventory-script\n' },
  'a shebang': { 'prod.yaml': '#!/usr/bin/env inventory-script\n' },
  'an empty inventory.yaml': { 'inventory.yaml': '' },
  'an inventory.yaml with a misspelled section': { 'inventory.yaml': 'host:\n  - name: a\n' },
  'hosts and tags': { 'prod.yaml': 'tags: {web: {}}\nhosts:\n- name: a\n' },
  'a part of a file that only includes': {
    'parts/hosts.yaml': 'hosts:\n- name: a\n',
    'envs/prod.yaml': 'include: [../parts/hosts.yaml]\n',
  },
};

describe('the language server', () => {
  const open = useEditors();

  for (const [title, files] of Object.entries(foreignFiles))
    it(`ignores ${title}`, async () => {
      const editor = await open(files);
      expect(
        await editor.ask('inventoryScript/inventories', { uri: uriOf(editor.name) }),
      ).to.deep.equal([]);
      expect(await editor.ask('inventoryScript/inventories')).to.deep.equal([]);
      expect(await editor.ask('textDocument/completion')).to.deep.equal([]);
    });

  for (const [title, files] of Object.entries(ownFiles))
    it(`recognizes ${title}`, async () => {
      const editor = await open(files);
      const expected = Object.keys(files).slice(-1).map(uriOf);
      expect(
        await editor.ask('inventoryScript/inventories', { uri: uriOf(editor.name) }),
      ).to.deep.equal(expected);
      expect(await editor.ask('inventoryScript/inventories')).to.deep.equal(expected);
    });

  for (const folders of [['network'], []])
    it(`renames in the whole work tree if the editor has ${folders.length} folders`, async () => {
      const editor = await open(
        {
          '.git/HEAD': '',
          'network/inventory.yaml': 'exports: {v|>pc: {type: string}}\nhosts: []\n',
          'web/inventory.yaml':
            'upstreams: {net: {source: ../network}}\nvars: {a: "${net.vpc}"}\nhosts: []\n',
        },
        { folders },
      );
      const edit = await editor.ask<WorkspaceEdit>('textDocument/rename', { newName: 'vpc_id' });
      expect(editor.edited(edit)['web/inventory.yaml']).to.include('${net.vpc_id}');
    });
});
