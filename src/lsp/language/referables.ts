/** What can follow `${`: the upstreams with their exports and, in an `each` entry, its source with its fields. */
import type { LoadedSource, SourceField } from '../../inventory/model/host-source.js';
import { textOf } from '../../inventory/model/read.js';
import { spanOf } from '../../base/source/source.js';
import type { Analysis } from '../session/analysis.js';
import { exportsOf } from '../session/exports-of.js';
import type { LocatedDocument } from '../session/session.js';
import { exportDescription } from './descriptions.js';
import type { Member } from './parts.js';
import { itemsOf, nodeAt } from '../../formats/yaml/look-up.js';

export interface Referable {
  readonly name: string;
  readonly detail: string | undefined;
  readonly members: readonly Member[];
  readonly describe: (member: string) => string | undefined;
}

export function listUpstreams(analysis: Analysis, analyses: readonly Analysis[]): Referable[] {
  return analysis.definitions
    .flatMap((file) => file.upstreams)
    .map(({ name, directory }) => {
      const path = analysis.upstreams.get(name);
      return {
        name,
        detail: directory?.value,
        members: exportsOf(analyses, path),
        describe: (member) => exportDescription(path, member, analyses),
      };
    });
}

/** The sources whose declarations are valid. */
export function listSources(analysis: Analysis): readonly LoadedSource[] {
  return analysis.definitions.some((file) => file.hostSources.length > 0)
    ? (analysis.bestResolution().loaded.hostSources?.sources ?? [])
    : [];
}

/** The value of `each` in the last entry of `hosts` that starts before an offset. */
export function findEachAt({ draft }: LocatedDocument, offset: number): string | undefined {
  const entry = itemsOf(nodeAt(draft.root, 'hosts')).findLast(({ start }) => start <= offset);
  return textOf(nodeAt(entry, 'each'));
}

/** The source with this name, as a list of one or none. */
export function listNamedSource(analysis: Analysis, name: string | undefined): Referable[] {
  return (name === undefined ? [] : listSources(analysis))
    .filter(({ hostSource }) => hostSource.name === name)
    .map(({ hostSource: { name: own, type, fields } }) => ({
      name: own,
      detail: `${type} source`,
      members: fields.map((field) => ({
        ...spanOf(field),
        name: field.name,
        type: field.type,
        value: undefined,
        sensitive: false,
        isPerRecord: true,
      })),
      describe: (member) => describeField(fields.find((field) => field.name === member)),
    }));
}

export function describeField(field: SourceField | undefined): string | undefined {
  return field?.from && `from \`${field.from.value.replaceAll('`', '\\u0060')}\``;
}
