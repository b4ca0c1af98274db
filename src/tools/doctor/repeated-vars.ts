/** Reports the variables files that only repeat the inventory, as is usual right after an import. */
import { dirname, basename } from 'node:path';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { shellWord } from '../../base/text/shell-word.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { FileLayer } from '../../inventory/resolve/host-files.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import type { FileValue } from './file-values.js';
import type { CheckResult } from './finding.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';

export function isReportedAsRepeated({
  isRepeated,
  isRemovable,
  isForLocalhost,
}: FileValue): boolean {
  return isRepeated && (isRemovable || isForLocalhost);
}

/** One finding for all files that can be deleted, and one for each other file with repeated variables. */
export function inspectRepeated(
  { varsFiles }: OpenInventory,
  folders: readonly VarsFolder[],
  values: readonly FileValue[],
): readonly CheckResult[] {
  const redundant: FileValue[] = [];
  const findings: CheckResult[] = [];
  const byFile = groupedBy(values, ({ entry }) => entry.source.path);
  for (const [, ofFile] of [...byFile].sort(([a], [b]) => byCodePoint(a, b))) {
    const [{ file }] = ofFile;
    const repeated = ofFile.filter(isReportedAsRepeated);
    if (repeated.length === 0) continue;
    const removable = repeated.filter(({ isRemovable }) => isRemovable);
    // A layer may show fewer variables than its file has.
    const written = varsFiles.get(file.vars.source.path)?.vars.entries;
    if (removable.length === written?.length && !hidesAnother(folders, file))
      pushAll(redundant, removable);
    else {
      const single = removable.filter(({ entry }) => !hasAnchor(entry));
      if (single.length > 0) findings.push(reportVariables(single));
      const anchored = removable.filter(({ entry }) => hasAnchor(entry));
      if (anchored.length > 0)
        findings.push({
          ...describeVariables(anchored),
          level: 'note',
          remedy: adviseChange(anchored),
        });
      const forLocalhost = repeated.filter(({ isForLocalhost }) => isForLocalhost);
      if (forLocalhost.length > 0) findings.push(reportForLocalhost(forLocalhost));
    }
  }
  const [first] = redundant;
  if (first === undefined) return findings;
  const names = [...new Set(redundant.map(({ file }) => file.vars.source.name))];
  const message = `${someNames(names)} ${agreeing(names, 'repeats', 'repeat')} ${alreadySet}${describeLocalhost(redundant)}`;
  const remedy = `remove ${agreeing(names, 'it', 'them')}, and ${adviseChange(redundant)}: rm ${names.map(shellWord).join(' ')}`;
  return [{ subject: subjectOf(first.file), level: 'warning', message, remedy }, ...findings];
}

const alreadySet = 'values that the inventory already sets';

/** Says in which files of the inventory the values are changed. */
export function adviseChange(values: readonly FileValue[]): string {
  const places = someNames(values.flatMap((value) => [...value.places]));
  return `change the ${values.length === 1 ? 'value' : 'values'} in ${places || 'the inventory'} from now on`;
}

/** The end of a message, if only the implicit `localhost` gets some of the values. */
export function describeLocalhost(values: readonly FileValue[]): string {
  const read = values.filter((value) => value.reachesOnlyLocalhost);
  if (read.length === 0) return '';
  const files = someNames(read.map(({ entry }) => entry.source.name));
  return `; only the implicit \`localhost\` still reads ${values.length === 1 ? 'it' : `those in ${files}`}`;
}

/** Of `web.yml` and `web.json`, Ansible reads only the first, and would read the second without it. */
function hidesAnother(
  folders: readonly VarsFolder[],
  { owner, vars: { source } }: FileLayer,
): boolean {
  const folder = folders.find(({ path }) => path === dirname(source.path));
  return (
    folder?.entries.some(
      (entry) => entry !== basename(source.path) && folder.findOwner(entry) === owner,
    ) === true
  );
}

/** Other variables of the file may refer to an anchor in the value. */
export function hasAnchor({ source, start, value }: Entry): boolean {
  return /[\s[{,]&\S/.test(source.text.slice(start, value.end));
}

function describeVariables(values: readonly FileValue[]): Pick<CheckResult, 'subject' | 'message'> {
  const names = values.map(({ name }) => name);
  const file = values[0]?.file;
  return {
    subject: file === undefined ? 'group-vars' : subjectOf(file),
    message: `${someNames(names)} in \`${file?.vars.source.name ?? ''}\` ${agreeing(names, 'repeats', 'repeat')} ${alreadySet}`,
  };
}

function reportVariables(values: readonly FileValue[]): CheckResult {
  const remedy = `remove ${values.length === 1 ? 'it' : 'them'} there, and ${adviseChange(values)}`;
  const { subject, message } = describeVariables(values);
  return { subject, message: message + describeLocalhost(values), level: 'warning', remedy };
}

function reportForLocalhost(values: readonly FileValue[]): CheckResult {
  const { subject, message } = describeVariables(values);
  return {
    subject,
    level: 'note',
    message: `${message}, but the implicit \`localhost\` gets its values from this file`,
    remedy: `${adviseChange(values)}; an edit here reaches only \`localhost\``,
  };
}

export function subjectOf({ kind }: { readonly kind: VarsKind }): CheckResult['subject'] {
  return kind === 'group_vars' ? 'group-vars' : 'host-vars';
}
