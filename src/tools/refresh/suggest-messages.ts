/** Why `refresh --suggest` has no suggestion, and what a suggestion lacks. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { RawRecord } from '../../inventory/host-sources/answer.js';
import {
  describeRecord,
  type HostSource,
  type SourceField,
} from '../../inventory/model/host-source.js';
import { listKeys, sortedByDepth, type Survey } from './survey-records.js';

export function warnOfOmitted(
  hostSource: HostSource,
  [first, ...rest]: readonly string[],
): Diagnostic {
  const message = `the hosts of \`${hostSource.name}\` get nothing from these resources of the state: ${first ?? ''}${rest.length === 0 ? '' : ' (and more)'}`;
  return diagnostic('source/not-suggested', hostSource, message, {
    help: 'write their groups and variables as tags; a comment in the suggestion lists them',
  });
}

export function warnOfDropped(field: SourceField, reason: string): Diagnostic {
  const message = `the suggestion leaves out the field \`${field.name}\`: ${reason}`;
  return diagnostic('source/not-suggested', field.from?.span ?? field, message, {
    help: 'to keep it, correct it and run this command again',
  });
}

export function reportEmpty(hostSource: HostSource, records: readonly RawRecord[]): Diagnostic {
  const { name, where } = hostSource;
  const faulty = records.find(({ fault }) => fault !== undefined);
  const selected = where && records.length > 0 ? ' that its `where` selects' : '';
  const problem =
    faulty === undefined
      ? `has no records${selected}, so there is nothing to suggest`
      : `has no usable records${selected}: ${describeRecord({ hostSource, id: faulty.id })} ${faulty.fault ?? ''}`;
  return diagnostic('source/too-few', hostSource, `the source \`${name}\` ${problem}`, {
    help: `check the source${where ? ' and its `where`' : ''}`,
  });
}

export function reportNameless(
  hostSource: HostSource,
  { keys, count, isText }: Survey,
): Diagnostic {
  const { name } = hostSource;
  // Without a header, the first row would be listed, and it may hold a password.
  const isRow = isText && keys.some(({ path }) => /^[\d.:]+$/.test(path[0]));
  const isWrapper = hostSource.type === 'json' && count === 1;
  const nested = isWrapper
    ? '; if a key has the list or map of the hosts, add `records: KEY` instead'
    : '';
  const listed = isRow ? '' : `; its keys are ${listKeys(sortedByDepth(keys))}`;
  return diagnostic(
    'source/missing-key',
    hostSource,
    `no key of the source \`${name}\` clearly names its hosts${listed}`,
    {
      help: isRow
        ? 'the columns must be named in a row above the hosts'
        : `add \`fields: {name: {type: string, from: KEY}}\` to the source, and run this command again${nested}`,
    },
  );
}
