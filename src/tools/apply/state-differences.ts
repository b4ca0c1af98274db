/** Converts state changes to the form that `diff` uses for changed exports. */
import { compareExports, type ExportUse } from '../../diff/inventory/exports.js';
import type { Change } from '../../diff/model/model.js';
import { textValue } from '../../diff/inventory/compared-values.js';
import { isSameValue, type ExportChange as StateChange } from '../../inventory/state/changes.js';
import type { ExportContent } from '../../inventory/state/envelope.js';
import { withoutUnsafe } from '../../inventory/state/nodes.js';
import { asSensitive, holdsRedacted } from '../../base/secrecy/secrecy.js';
import { nowhere, type Span } from '../../base/source/source.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';

/** The declarations of exports, and the references to them. */
interface ExportComparison {
  readonly declared: readonly (Span & { readonly name: string })[];
  /** Undefined if consumers were not searched. */
  readonly uses: readonly ExportUse[] | undefined;
}

/**
 * Returns the differences, sorted by name. Each points to its value in the inventory, or to the
 * export's declaration if the value is not there.
 */
export function stateDifferences(
  changes: readonly StateChange[],
  { declared, uses }: ExportComparison,
): readonly Change[] {
  return hideReplaced(changes).flatMap((change) => {
    const { name, before, after } = change;
    const declaration = declared.find((candidate) => candidate.name === name);
    const [old, current] = [before, after].map((content) => ({
      exports: content === undefined ? [] : [asExport(name, content, declaration)],
    }));
    if (old === undefined || current === undefined) return [];
    const consumers = uses
      ?.filter(({ exported }) => exported === name)
      .map((use) => ({ reference: use.reference, span: use.span }));
    const differences = [
      ...compareExports(old, current, undefined, isSameValue),
      ...originChange(change, declaration),
    ];
    return differences.map((difference) => ({
      ...difference,
      old: difference.old && { ...difference.old, span: undefined },
      new: difference.new && {
        ...difference.new,
        span:
          after?.origin === 'declared' && declaration !== undefined
            ? difference.new.span
            : declaration,
      },
      consumers,
    }));
  });
}

/** A new secret may be the value of a removed export, under another name. */
function hideReplaced(changes: readonly StateChange[]): readonly StateChange[] {
  const isSecret = (content: ExportContent | undefined): boolean =>
    content !== undefined && holdsRedacted(content.value);
  if (!changes.some(({ before, after }) => isSecret(after) && !isSecret(before))) return changes;
  return changes.map(({ name, before, after }) => ({
    name,
    before: before && !after ? { ...before, value: asSensitive(before.value) } : before,
    after,
  }));
}

function asExport(
  name: string,
  { value, type, sensitive }: ExportContent,
  span: Span = nowhere,
): OwnExport {
  const { source, start, end } = span;
  return {
    name,
    type,
    typeSpan: undefined,
    value: withoutUnsafe(value),
    sensitive,
    source,
    start,
    end,
  };
}

/**
 * Returns a change if a value that was set with `apply` is now declared in the inventory, or vice
 * versa.
 */
function originChange({ name, before, after }: StateChange, span: Span | undefined): Change[] {
  if (before === undefined || after === undefined || before.origin === after.origin) return [];
  return [
    {
      subject: 'export',
      action: 'changed',
      name,
      keys: ['origin'],
      old: { value: textValue(before.origin), span: undefined },
      new: { value: textValue(after.origin), span },
      hosts: undefined,
      cause: undefined,
    },
  ];
}
