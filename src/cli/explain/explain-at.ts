/**
 * `explain --at FILE:LINE[:COL]`: shows the hosts and paths that get the value at this position,
 * and those where it is overridden. Without a column, the position is the first key or item of the
 * line.
 */
import { basename, resolve } from 'node:path';
import { diagnostic, hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { inReadingOrder, type LoadedInventory } from '../../inventory/pipeline.js';
import { originText, valueText } from '../../query/explain/explain-text.js';
import { consumersAt, consumersJson, consumersText } from './consumers-at.js';
import {
  servicesIn,
  usesOf,
  useTargetsAt,
  type Use,
  type UseTarget,
} from '../../query/explain/uses.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { everything } from '../../inventory/resolve/select.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import type { System } from '../../base/platform/system.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { pathText } from '../../base/text/path-text.js';
import { offsetAt, formatLocation, positionAt } from '../../base/source/position.js';
import { nowhere, type Span } from '../../base/source/source.js';
import { displayName } from '../../base/source/display-name.js';
import type { CommandRequest } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import type { CommandResult } from '../terminal/output.js';
import { notAppliedText } from '../terminal/beside-values.js';
import { failure } from '../terminal/report-failure.js';
import { joinEscaped } from '../../base/text/terminal.js';
import { counted } from '../../base/text/counted.js';
import { withOpenInventory } from '../inventory/with-inventory.js';
import { type PlayOptions, viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';

interface FilePosition {
  readonly file: string;
  readonly line: number;
  readonly column: number | undefined;
}

export async function runExplainAt(
  system: System,
  request: CommandRequest & { readonly json: boolean; readonly play: PlayOptions },
  argument: string,
): Promise<CommandResult> {
  const position = parsePosition(argument);
  const path = resolve(system.cwd, position.file);
  const isInventory =
    request.file === undefined && (inventoryNames as readonly string[]).includes(basename(path));
  const { ordinary, ...own } = request;
  if (ordinary !== undefined && !isInventory)
    throw new Misuse(
      '--at requires a typed inventory; use `explain PATH --all` to see which hosts get a value',
    );
  const named = isInventory ? { ...own, file: position.file } : own;
  return await withOpenInventory(system, named, async ({ value: inventory, diagnostics }) => {
    const { loaded } = inventory;
    if (loaded === undefined) throw new Error('`explain --at` has opened an ordinary inventory');
    const { value: listed, diagnostics: conflicts } = inventory.select(everything);
    const { value: resolved, diagnostics: unread } = await viewAsPlayDecrypted(
      inventory,
      listed,
      request.play,
    );
    const faults = inReadingOrder(loaded, [...diagnostics, ...conflicts]).filter(
      (fault) => fault.severity === 'error',
    );
    const consumers = consumersAt(system, loaded, path, position);
    if (consumers !== undefined) {
      const stdout = request.json ? consumersJson(consumers) : consumersText(consumers);
      return {
        ...failure(system, faults, request.colour),
        exitCode: hasErrors(faults) ? 1 : 0,
        stdout,
      };
    }
    const matches = find(system, loaded, path, position);
    if ('severity' in matches) return failure(system, [...faults, matches], request.colour);
    const [subject] = matches;
    if (subject === undefined) return failure(system, faults, request.colour);
    const uses = matches.flatMap((match) => usesOf(match, resolved));
    const stdout = request.json ? json(subject, uses) : text(subject, uses, resolved);
    return faults.length === 0
      ? {
          exitCode: 0,
          stdout,
          stderr: notAppliedText(system, [...diagnostics, ...unread], request.colour),
        }
      : { ...failure(system, faults, request.colour), stdout };
  });
}

function parsePosition(argument: string): FilePosition {
  const [, file, line = '', column] = /^(.+?):(\d{1,9})(?::(\d{1,9}))?$/.exec(argument) ?? [];
  if (file === undefined || Number(line) === 0 || Number(column ?? 1) === 0)
    throw new Misuse(`--at expects FILE:LINE or FILE:LINE:COLUMN, got ${JSON.stringify(argument)}`);
  return { file, line: Number(line), column: column === undefined ? undefined : Number(column) };
}

/**
 * Returns the definitions at the position, or a diagnostic if there are none. A shared service file
 * yields one definition per service.
 */
function find(
  system: System,
  { workspace, inventory }: LoadedInventory,
  path: string,
  position: FilePosition,
): readonly UseTarget[] | Diagnostic {
  const real = system.realPath(path);
  const document = workspace.documents.find(
    ({ source }) => source.path === path || system.realPath(source.path) === real,
  );
  const name = displayName(system, path);
  if (document === undefined) {
    return diagnostic(
      'resolve/unknown-selection',
      nowhere,
      `\`${name}\` is not part of this inventory`,
      { help: 'specify the inventory with `-i`, or use one of its included files' },
    );
  }
  const { source, root } = document;
  const offset = offsetAt(source, position.line, position.column);
  const steps = offset === undefined || root === undefined ? [] : pathAt(root, offset);
  const matches = useTargetsAt(inventory, steps, servicesIn(inventory.services, source.path));
  if (matches.length > 0) return matches;
  const end = offset ?? source.text.length;
  const span: Span = { source, start: end, end };
  if (offset === undefined) {
    return diagnostic(
      'resolve/unknown-selection',
      span,
      `\`${name}\` does not have a line ${position.line}`,
      {
        help: `the last line is ${positionAt(source, source.text.trimEnd().length).line}`,
      },
    );
  }
  return diagnostic('resolve/unknown-selection', span, 'no host gets a value from this position', {
    help: 'choose the position of a variable, a field of a transport or service, a tag, or a host',
  });
}

function text(subject: UseTarget, uses: readonly Use[], { hosts }: ResolvedInventory): string {
  const receivers = new Set(uses.filter((use) => use.lostTo === undefined).map(({ host }) => host));
  const head = `${formatLocation(subject.span)}  ${describe(subject)}: ${receivers.size} of ${counted(hosts.length, 'host')}`;
  return joinEscaped([head, ...uses.map(line)]);
}

function line({ host, keys, leaf, lostTo }: Use): string {
  const name = host.host.name;
  if (keys.length === 0) return `${name}  ${host.tags.map((tag) => tag.name).join(', ')}`.trimEnd();
  if (leaf === undefined) return `${name}  ${pathText(keys)}`;
  if (lostTo === undefined) return `${name}  ${pathText(keys)} = ${valueText(leaf, true)}`;
  const winner = lostTo.length === 0 ? '' : `  ${originText(lostTo)}`;
  const status = leaf.losers.some(({ reason }) => reason === 'conflict') ? 'CONFLICT' : 'lost';
  return `${name}  ${pathText(keys)}  ${leaf.outcome === 'nothing' ? 'is not set' : status}${winner}`;
}

function describe(subject: UseTarget): string {
  switch (subject.kind) {
    case 'tag':
      return `tag ${subject.name}`;
    case 'host':
      return `host ${subject.definition.name.name}`;
    case 'service':
      return pathText(['services', subject.name, ...subject.keys]);
    case 'variable': {
      const { layer, name, keys } = subject;
      const owner = {
        group: `the defaults of ${name ?? ''}`,
        inventory: "the inventory's vars",
        tag: `tag ${name ?? ''}`,
        host: `host ${name ?? ''}`,
        host_defaults: 'host_defaults',
        transport: `the transport of ${name ?? ''}`,
        tag_transport: `the transport of tag ${name ?? ''}`,
      };
      if (keys.length > 0) return `${pathText(keys)} of ${owner[layer]}`;
      return layer === 'tag' || layer === 'host' ? `the vars of ${owner[layer]}` : owner[layer];
    }
  }
}

function json(subject: UseTarget, uses: readonly Use[]): string {
  const describePosition = ({ source, start }: Span): object => ({
    file: source.path,
    ...positionAt(source, start),
  });
  const data = {
    place: describePosition(subject.span),
    kind: subject.kind,
    uses: uses.map(({ host, keys, lostTo }) => ({
      host: host.host.name,
      ...(keys.length === 0 ? {} : { path: pathText(keys) }),
      gets: lostTo === undefined,
      ...(lostTo === undefined
        ? {}
        : {
            lostTo: lostTo.map((contribution) => ({
              place: describePosition(contribution.span),
              layer: {
                kind: contribution.layer.kind,
                name: contribution.layer.name,
                order: contribution.layer.order,
              },
            })),
          }),
    })),
  };
  return `${JSON.stringify(data, null, 2)}\n`;
}
