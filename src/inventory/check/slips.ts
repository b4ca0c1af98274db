/** The likely mistakes that show in the text of a file. A file without their characters is not searched, since Ansible waits. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import { findOddBlanks, warnOfOddBlank } from '../../formats/yaml/errors/odd-blanks.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Workspace } from '../load/load.js';
import { variableLayers } from '../model/variable-layers.js';
import { findAddressRanges } from './address-ranges.js';
import { checkTransportVariable } from './misplaced-transports.js';

export const oddBlanksOf = oncePerObject(findOddBlanks);

export function findSlips({ documents, files }: Workspace): Diagnostic[] {
  const mayHaveRange = documents.some(({ source }) => /\[\w*:\w/.test(source.text));
  return [
    ...documents.flatMap(oddBlanksOf).map(warnOfOddBlank),
    ...(mayHaveRange ? findAddressRanges(files) : []),
    ...variableLayers(files)
      .flatMap((layer) => findEntry(layer, 'transport') ?? [])
      .flatMap(checkTransportVariable),
  ].map((finding) => asLikelyMistake(finding));
}
