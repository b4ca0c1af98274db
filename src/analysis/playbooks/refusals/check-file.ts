/**
 * Finds what Ansible refuses in one playbook, file of tasks or `meta/main.yml`, such as an unknown keyword or a value
 * of the wrong kind. It also lists the imports, for the caller to follow. Of a role's variables, only the shape is
 * checked. Each text is checked once.
 * Invalid YAML, and a file of tasks that is no list, are reported elsewhere, by the code that reads the file.
 */
import { pushAll } from '../../../base/data/arrays.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { startOf } from '../../../base/source/source.js';
import { shortPluginName } from '../../../base/text/ansible-names.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../../formats/yaml/node.js';
import { isNoMapOfVariables } from '../../../inventory/vars-files/read-vars-file.js';
import { itemsOf } from '../fields.js';
import { nameOfRoleEntry } from '../roles.js';
import { taskSections } from '../tasks.js';
import { checkKeys, checkValues, isText, mustBe } from './check-fields.js';
import { checkTaskList } from './check-tasks.js';
import type { Findings, Form, Refusal } from './model.js';

const findingsByForm = oncePerObject((_root: Node) => new Map<Form, Findings>());

export function checkFile(root: Node, form: Form): Findings {
  return memo(findingsByForm(root), form, () => {
    const findings: Findings = { refusals: [], imports: [] };
    // Any key of an encrypted file may be a secret.
    if (root.kind === 'null' || isSensitive(root)) return findings;
    if (form === 'playbook') checkPlaybook(root, findings);
    else if (form === 'metadata') checkMetadata(root, findings);
    else if (form === 'variables') checkVariables(root, findings);
    else if (root.kind === 'list') checkTaskList(root, form, findings);
    return findings;
  });
}

function checkPlaybook(root: Node, findings: Findings): void {
  const { refusals, imports } = findings;
  if (root.kind !== 'list') {
    const help = 'start each play with `-`';
    refusals.push({ span: startOf(root.source), message: 'a playbook must be a list', help });
    return;
  }
  for (const node of new Set(root.items)) {
    if (node.kind !== 'map') {
      refusals.push({ span: node, message: 'a play must be a map' });
      continue;
    }
    const keywords = node.entries.filter(({ key }) => shortPluginName(key) !== 'import_playbook');
    // An item without `import_playbook` is a play.
    if (keywords.length === node.entries.length) checkPlay(node, findings);
    else {
      pushAll(refusals, checkKeys(keywords, 'playbookImport', 'keyword of `import_playbook`'));
      pushAll(refusals, checkValues(node, 'playbookImport'));
      imports.push({ node, form: 'playbook' });
    }
  }
}

function checkPlay(play: MapNode, findings: Findings): void {
  const { refusals } = findings;
  const ofKeys = checkKeys(play.entries, 'play', 'keyword of a play');
  pushAll(refusals, ofKeys);
  // A typo such as `host:` has its own refusal, whose `slip` names the intended key. The missing `hosts` is then not
  // reported too.
  if (!ofKeys.some(({ slip }) => slip?.intended === 'hosts')) pushAll(refusals, checkHosts(play));
  pushAll(refusals, checkValues(play, 'play'));
  const user = findEntry(play, 'user');
  if (user && findEntry(play, 'remote_user'))
    refusals.push({ span: user, message: 'a play cannot have both `user` and `remote_user`' });
  for (const entry of play.entries) {
    const { key, value } = entry;
    if (value.kind === 'null') continue;
    if (key === 'roles') checkRoles(entry, findings);
    else if (!taskSections.includes(key)) continue;
    else if (value.kind === 'list')
      checkTaskList(value, key === 'handlers' ? 'handlers' : 'tasks', findings);
    else refusals.push(mustBe(entry, 'a list of tasks'));
  }
}

function checkHosts(play: MapNode): readonly Refusal[] {
  const hosts = findEntry(play, 'hosts');
  if (hosts === undefined) return [{ span: play, message: 'the play has no `hosts`' }];
  const patterns = itemsOf(hosts.value);
  return patterns.length > 0 && patterns.every(isText)
    ? []
    : [mustBe(hosts, 'a pattern, or a list of patterns')];
}

/** Checks `roles` or `dependencies`. The unknown keys of an entry are the parameters of its role. */
function checkRoles(entry: Entry, { refusals, imports }: Findings): void {
  const { value } = entry;
  if (value.kind !== 'list') {
    refusals.push(mustBe(entry, 'a list of roles'));
    return;
  }
  for (const node of new Set(value.items)) {
    imports.push({ node, form: 'tasks' });
    if (node.kind === 'map') pushAll(refusals, checkValues(node, 'roleEntry'));
    if (nameOfRoleEntry(node) === undefined && !isText(nodeAt(node, 'role') ?? node))
      refusals.push({ span: node, message: 'the entry names no role' });
  }
}

function checkMetadata(root: Node, findings: Findings): void {
  if (root.kind !== 'map') return;
  pushAll(findings.refusals, checkKeys(root.entries, 'metadata', 'key of the metadata of a role'));
  const dependencies = findEntry(root, 'dependencies');
  if (dependencies && !isEmpty(dependencies.value)) checkRoles(dependencies, findings);
}

function checkVariables(root: Node, { refusals }: Findings): void {
  if (!isNoMapOfVariables(root)) return;
  refusals.push({
    span: { source: root.source, start: root.start, end: root.start + 1 },
    message: 'the variables of a role must be a map',
    help: `write each as \`name: value\`${root.kind === 'list' ? ', without a leading `-`' : ''}`,
  });
}

/** Whether Python takes a value for false. */
function isEmpty(node: Node): boolean {
  if (node.kind === 'map') return node.entries.length === 0;
  return node.kind === 'null' || ('value' in node && !node.value);
}
