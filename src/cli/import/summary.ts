/** The summary that `import` prints at the end: its result for one environment. */
import { countCaveats, type ImportResult } from '../../tools/import/import.js';
import { countOmissions } from '../../ansible/ask/omission.js';
import { counted } from '../../base/text/counted.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { ImportOptions } from './request.js';
import { someNames } from '../../base/text/some-names.js';
import type { FileStatus } from '../../tools/import/old-files.js';

/** Returns one line for the result, and one for each further thing that the owner should know, such as omissions and old files. */
export function summaryOf(options: ImportOptions, result: ImportResult): readonly string[] {
  const { output, check, report, prints } = options;
  const { inventory, isEqual, hosts, tags, encrypted, playGroups = [], diagnostics } = result;
  const name = escapeControls(output ?? '');
  const counts = `${counted(hosts, 'host')}, ${counted(tags, 'tag')}`;
  const verdict = describeProof(result);
  if (check) {
    if (isEqual) return [`${name}: ${counts}; ${verdict}`, ...describeLocked(result)];
    const differences = diagnostics.filter(({ code }) => code === 'import/mismatch').length;
    return [
      differences === 0
        ? `cannot compare ${name} with the sources`
        : `${counted(differences, 'difference')} between ${name} and the sources`,
    ];
  }
  if (inventory === undefined)
    return [
      options.recursive
        ? escapeControls(`${options.sources.join(', ')} cannot be converted`)
        : 'nothing written',
    ];
  const { size } = inventory.included;
  const files = size === 0 ? name : `${name} and ${counted(size, 'included file')}`;
  const omitted = countOmissions(result.omissions);
  return [
    `${prints ? '' : `wrote ${files}: `}${counts}; ${verdict}`,
    ...(playGroups.length === 0
      ? []
      : [`kept for groups that only group_by or add_host creates: ${someNames(playGroups)}`]),
    ...(encrypted === 0
      ? []
      : [`encrypted again as inline vault text: ${counted(encrypted, 'string')}`]),
    ...(omitted === ''
      ? []
      : [
          `not imported: ${omitted}${report === undefined ? ' (for a list, use --report FILE)' : ''}`,
        ]),
    ...(keepsFiles(result)
      ? describeKeptFiles(result)
      : describeOldFiles(prints ? 'the new inventory' : name, result)),
    ...describeLocked(result),
    ...describeSideEffects(result),

    ...suggestSplit(options, inventory.text),
  ];
}

function keepsFiles({ plan }: ImportResult): boolean {
  return plan?.groupKey === 'defaults';
}

function describeKeptFiles({ oldFiles = [] }: ImportResult): readonly string[] {
  return oldFiles.length === 0
    ? []
    : [
        `still needed, because their values were not copied: ${counted(oldFiles.length, 'file')} in group_vars and host_vars`,
      ];
}

function describeLocked({ locked = [] }: ImportResult): readonly string[] {
  return locked.length === 0
    ? []
    : [
        `encrypted files that were not compared, for lack of a password: ${escapeControls(someNames(locked))}`,
      ];
}

function describeSideEffects({ sideEffects }: ImportResult): readonly string[] {
  if (sideEffects === undefined) return [];
  const { linkedFiles, headers, markers } = sideEffects;
  return [
    ...linkedFiles.map(
      ({ file, count }) =>
        `\`${file}\` was shared through links, and its values now stand ${count} times in the result; change every copy`,
    ),
    ...headers.map(
      ({ file, count }) =>
        `the comment at the top of \`${file}\` starts ${count} files, and the result repeats it as often; remove the copies that you do not need`,
    ),
    ...(markers.length === 0
      ? []
      : [
          `the result has ${someNames(markers)}, on which ansible-lint fails; if you use it, add the result to its \`exclude_paths\``,
        ]),
  ].map(escapeControls);
}

/** Says of each variables file whether editing it still has an effect, and where its values are changed now. */
function describeOldFiles(
  name: string,
  { inventory, oldFiles = [] }: ImportResult,
): readonly string[] {
  const place = inventory?.included.size === 0 ? name : `${name} and its included files`;
  const change = `change their values in ${place} from now on`;
  const labels: Readonly<Record<FileStatus, string>> = {
    overridden: `files that the inventory overrides (${change})`,
    localhost: `overridden files that only the implicit localhost still reads (${change})`,
    unloaded: `files that Ansible does not load with this inventory (${change})`,
    overriding: `files that override the inventory until they are removed (then change their values in ${place})`,
    kept: 'encrypted files that stay in place (change their values with ansible-vault edit)',
  };
  return Object.entries(labels).flatMap(([status, label]) => {
    const files = oldFiles.filter((old) => old.status === status).map(({ file }) => file);
    if (files.length === 0) return [];
    // There may be one for each host, and an edit of these still takes effect.
    const names =
      status === 'overriding' ? someNames(files) : files.map((file) => `\`${file}\``).join(', ');
    return `${label}: ${escapeControls(names)}`;
  });
}

function describeProof(result: ImportResult): string {
  if (!result.isEqual) return 'NOT verified: the result differs from the sources';
  const caveats = countCaveats(result);
  return caveats === 0
    ? 'verified: every host and group matches the sources'
    : `every listed host keeps its values, but plays may differ (${counted(caveats, 'warning')})`;
}

/** A longer file is easier to maintain in parts. */
const maxLines = 500;

function suggestSplit({ split }: ImportOptions, text: string): readonly string[] {
  const lines = text.split('\n').length - 1;
  return split || lines <= maxLines
    ? []
    : [
        `the result has ${counted(lines, 'line')}; --split writes tags and hosts to files of their own`,
      ];
}
