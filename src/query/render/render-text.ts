/** Prints the files of a host: as a list, with their contents, or as JSON. */
import { describeGaps, gapsData } from '../../analysis/playbooks/gap-messages.js';
import { counted, plural } from '../../base/text/counted.js';
import { escapeControls, joinEscaped } from '../../base/text/terminal.js';
import { describeConditions } from './describe-conditions.js';
import type { RenderedHost, ShownFile } from './render-host.js';
import { countCauses, textOfParts, type Cause } from './show-content.js';
import { andMore } from '../../analysis/playbooks/first-few.js';

/** A longer destination does not move the other lines. */
const maxColumn = 50;

export function listText({ files }: RenderedHost): string {
  const width = Math.min(
    maxColumn,
    files.reduce((longest, { path }) => Math.max(longest, path.length), 0),
  );
  const lines = files.map((file, index) => {
    const { path, source, task, status, parts } = file;
    const holes = [...countCauses(parts).values()].reduce((sum, count) => sum + count, 0);
    const state = status === 'holes' ? counted(holes, 'hole') : status;
    const isRepeated = [files[index - 1], files[index + 1]].some((other) => other?.path === path);
    const remarks = [
      ...(status === 'whole' ? [] : [state]),
      ...describeConditions(file.conditions),
      ...(isRepeated ? describePlaybooks(file) : []),
    ];
    return `${path.padEnd(width)}  ${source ?? task}${remarks.length === 0 ? '' : `  (${remarks.join('; ')})`}`;
  });
  return joinEscaped(lines);
}

function describePlaybooks({ playbooks: [first, ...others] }: ShownFile): readonly string[] {
  return first === undefined ? [] : [`in ${first}${andMore(others.length)}`];
}

/** One file is printed as it is. Each of several gets a heading. */
export function contentsText(rendered: RenderedHost): string {
  const files = listLasting(rendered);
  const shown = files.filter(({ reason }) => reason === undefined);
  if (files.length === 1) return textOfParts(shown[0]?.parts ?? []);
  return shown
    .map((file) => {
      const remarks = [
        file.task,
        ...describeConditions(file.conditions),
        ...describePlaybooks(file),
      ];
      const text = textOfParts(file.parts);
      return `${escapeControls(`==> ${file.path} (${remarks.join('; ')}) <==`)}\n${text}${text.endsWith('\n') ? '' : '\n'}`;
    })
    .join('\n');
}

/** Leaves out the files that a later task replaces. */
function listLasting({ files }: RenderedHost): readonly ShownFile[] {
  return files.filter(({ replaced }) => replaced !== true);
}

const causes: Readonly<Record<Cause, readonly [string, string]>> = {
  fact: ['is a fact', 'are facts'],
  run: ['is only known during a run', 'are only known during a run'],
  secret: ['is a secret', 'are secrets'],
  unsupported: ['needs Ansible, such as for a lookup', 'need Ansible, such as for a lookup'],
};

/** The errors and notes that accompany the list or the contents. The caller puts "error: " or "note: " before each. */
export function listRemarks(
  rendered: RenderedHost,
  showsContents: boolean,
): { readonly errors: readonly string[]; readonly notes: readonly string[] } {
  const { unread, unknown } = rendered;
  const files = listLasting(rendered);
  const beside = rendered.files.filter(({ replaced }) => showsContents && replaced);
  const shown = showsContents ? files : [];
  const counts = countCauses(
    shown.flatMap(({ status, parts }) => (status === 'holes' ? parts : [])),
  );
  const [only] = shown.length === 1 ? shown : [];
  const ofHoles = Array.from(
    counts,
    ([cause, count]) => `${counted(count, 'part')} ${plural(count, ...causes[cause])}`,
  );
  const listFailed = (
    among: readonly ShownFile[],
    status: ShownFile['status'],
    verb: string,
  ): readonly string[] =>
    among.flatMap((file) =>
      file.status === status ? `${file.path} ${verb}: ${file.reason ?? ''}` : [],
    );
  return {
    errors: [
      ...listFailed(files, 'fails', 'fails'),
      ...listFailed(shown, 'not rendered', 'is not rendered'),
    ],
    notes: [
      ...describeConditions(only?.conditions ?? []).map((text) => `it is only written ${text}`),
      ...(ofHoles.length === 0 ? [] : [ofHoles.join(', ')]),
      ...new Set(shown.flatMap(({ notes = [] }) => notes)),
      ...(files.length === 0 ? [] : describeUnread(unread)),
      ...beside.map(
        ({ path, source = '' }) =>
          `if ${path} is a folder, an earlier task also puts ${source} into it`,
      ),
      ...describeGaps(unknown).map(({ text }) => `files may be missing or differ, because ${text}`),
    ],
  };
}

export function describeUnread([first, ...others]: readonly string[]): readonly string[] {
  const rest = others.length === 0 ? 'was' : `and ${counted(others.length, 'other file')} were`;
  return first === undefined ? [] : [`\`${first}\` ${rest} not read, and may set other values`];
}

export function toJson({ host, files, unread, unknown }: RenderedHost): string {
  const items = files.map(({ attributes, parts, status, ...file }) => ({
    ...file,
    status: status.replace(' ', '_'),
    ...attributes,
    ...(status === 'whole' && { text: textOfParts(parts) }),
    parts,
  }));
  return `${JSON.stringify({ format: 1, host, files: items, unread_files: unread, ...(unknown.length > 0 && { unknown: gapsData(unknown) }) }, undefined, 2)}\n`;
}
