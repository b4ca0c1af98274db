/** Hovers for host sources and their fields, from the files and snapshots that exist. Nothing is fetched. */
import { scalarText } from '../../inventory/host-sources/field-references.js';
import { alternativesOf } from '../../inventory/host-sources/field-values.js';
import type { HostSource, LoadedSource, SourceField } from '../../inventory/model/host-source.js';
import { counted } from '../../base/text/counted.js';
import { commandFor } from '../../base/text/own-command.js';
import { shorten } from '../../base/text/shorten.js';
import { typeText } from '../../inventory/types/type.js';
import { descriptionIn, paragraphs } from '../language/descriptions.js';
import { describeField, listSources } from '../language/referables.js';
import type { Analysis } from '../session/analysis.js';
import type { Mention } from './mentions.js';
import { fieldScope } from './source-mentions.js';

const maxExamples = 5;

export function describeSourceName(analysis: Analysis, mention: Mention): string | undefined {
  const sources = listSources(analysis);
  const head = `**${mention.kind}** \`${mention.name}\``;
  if (mention.kind === 'host source') {
    const source = sources.find(({ hostSource }) => hostSource.name === mention.name);
    return (
      source &&
      paragraphs(
        `${head}: \`${source.hostSource.type}\``,
        descriptionIn(analysis, 'host_sources', mention.name),
        describeRecords(analysis, source),
      )
    );
  }
  const { hostSource } =
    sources.find((each) => fieldScope(analysis.path, each.hostSource.name) === mention.scope) ?? {};
  const field = hostSource?.fields.find(({ name }) => name === mention.name);
  if (hostSource === undefined || field === undefined) return undefined;
  return paragraphs(
    `${head}: \`${typeText(field.type)}\``,
    describeField(field),
    listExamples(analysis, hostSource, field),
  );
}

function describeRecords({ path }: Analysis, { hostSource, count, time }: LoadedSource): string {
  if (count !== undefined)
    return counted(count, 'record') + (time === undefined ? '' : `, fetched at ${time}`);
  return hostSource.directFile === undefined
    ? `no current snapshot: run \`${commandFor(path)(`refresh ${hostSource.name}`)}\``
    : 'its file cannot be read';
}

/** Free text is left out: it may be a secret. */
function listExamples(
  analysis: Analysis,
  hostSource: HostSource,
  field: SourceField,
): string | undefined {
  const isFree = alternativesOf(field.type).some(
    (type) => type.kind === 'built-in' && (type.name === 'string' || type.name === 'any'),
  );
  if (isFree) return undefined;
  const index = hostSource.fields.indexOf(field);
  const texts = new Set<string>();
  for (const { definition } of analysis.bestResolution().loaded.inventory.hosts) {
    const { record } = definition;
    const value = record?.hostSource === hostSource ? record.values[index] : undefined;
    const text = value && scalarText(value);
    if (text !== undefined && texts.add(text).size > maxExamples) break;
  }
  const shown = [...texts].map((text, position) =>
    position < maxExamples ? `\`${shorten(text, 80).replaceAll('`', '\\u0060')}\`` : '…',
  );
  return shown.length === 0 ? undefined : `values: ${shown.join(', ')}`;
}
