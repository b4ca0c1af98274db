/**
 * The sentences for the reasons that the comparison gives as data (`model/reasons.ts`). For example, `{ kind:
 * "lost-role", role: "web" }` becomes "the role `web` is no longer found".
 */
import { adviseOnSettings } from '../../analysis/playbooks/needed-setting.js';
import { describeFault } from '../../analysis/catalog/faults/describe-fault.js';
import { nameSome, someNames } from '../../base/text/some-names.js';
import type { DerivedValue, Note } from '../model/model.js';
import type { NameReason, Reason } from '../model/reasons.js';
import type { MissingName } from '../model/task-changes.js';
import type { Failure } from '../tasks/differences.js';
import { plural } from '../../base/text/counted.js';

type ByKind = { [Each in Reason as Each['kind']]: Each };

const sentences: { readonly [Kind in keyof ByKind]: (reason: ByKind[Kind]) => string } = {
  message: ({ message }) => message,
  'absent-source': () => 'it exists on neither side',

  'unfound-role': ({ role, needs, isNeighbour }) =>
    `${isNeighbour ? 'it may be needed, but ' : ''}the role \`${role}\` is not found; ${adviseOnSettings([needs])}`,
  'unnamed-role': ({ roles, needs }) => {
    const lead =
      roles.length === 1
        ? `the role ${someNames(roles)} is not found; if it`
        : `the roles ${someNames(roles)} are not found; if one`;
    return `${lead} is the role that has this file, ${adviseOnSettings([needs])}`;
  },
  'created-host': ({ owner }) =>
    `the variables of ${owner} change, and add_host may create a host that gets them`,
  'open-name': ({ variable, at }) =>
    `${at} reads the file that \`${variable}\` names, and only the inventory knows which`,
  retagged: ({ tasks }) =>
    `ansible.cfg selects tasks by their tags, so the new tags decide whether these run: ${nameSome(tasks)}`,
  'unread-project': ({ folder }) =>
    `the playbooks in ${folder} were not compared; run diff there, with -i`,
  unreadable: ({ side, detail }) => `cannot be read on the ${side} side: ${detail}`,
  'new-mode': ({ isExecutable }) => `it ${isExecutable ? 'becomes' : 'is no longer'} executable`,
  'named-by-settings': () => 'ansible.cfg leads to it',
  'left-git': () =>
    'it has left Git for `.gitignore`; this review assumes that Ansible still finds it where it runs',

  fault: ({ fault }) =>
    fault.kind === 'false assertion' ? 'an assertion no longer holds' : describeFault(fault),
  'lost-name': ({ name }) => `\`${name}\` is no longer defined`,
  'lost-role': ({ role }) => `the role \`${role}\` is no longer found`,
  'error-in-file': ({ file, line, code }) => `\`${file}\` has an error in line ${line} (${code})`,

  'dropped-role': ({ role }) => `the play no longer has the role ${role}`,
  'dropped-file': () => 'the play no longer loads that file',
  'moved-playbook': ({ varsFolder }) => `the playbook has moved away from ${varsFolder}/`,
  'left-groups': ({ groups }) =>
    `the host has left the ${plural(groups.length, 'group')} ${nameSome(groups)}`,

  'unset-name': ({ setters, isOfSomeHosts }) =>
    (isOfSomeHosts ? 'Some hosts lose its value. ' : '') + describeSetters(setters),
};

export function wordReason<Kind extends keyof ByKind>(
  reason: ByKind[Kind] & { readonly kind: Kind },
): string {
  return sentences[reason.kind](reason);
}

const setterWords: Readonly<Record<NameReason['setters'][number], string | undefined>> = {
  vault: 'a vault',
  'missing role': 'a missing role',
  'missing file': 'a file that was not found',
  'unknown inventory': 'the unknown inventory',
  'secret store': undefined,
};

/** Says what may still set a variable that has no visible definition. */
function describeSetters(kinds: NameReason['setters']): string {
  const setters = kinds.flatMap((kind) => setterWords[kind] ?? []).join(', ');
  if (setters === '') return 'Only `-e` may still set it.';
  return `${setters.charAt(0).toUpperCase()}${setters.slice(1)} or \`-e\` may still set it.`;
}

/** The fields of the entry for a task or file that fails. */
export function wordFailure({ missingName, isNewFailure }: Failure): {
  readonly status: 'fails';
  readonly missingName: MissingName | undefined;
  readonly isNewFailure: boolean;
} {
  const loss = missingName?.loss && wordReason(missingName.loss);
  return { status: 'fails', missingName: missingName && { ...missingName, loss }, isNewFailure };
}

/**
 * The notes on a value that changes through its template, with a warning if it was evaluated without the variables
 * of plays.
 */
export function listNotes({ notes, lacksPlayVariables }: DerivedValue): readonly Note[] {
  const text = "evaluated with the inventory's values, which a play may override";
  return lacksPlayVariables ? [{ kind: 'run-time', text }, ...notes] : notes;
}
