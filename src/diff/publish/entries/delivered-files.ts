/**
 * Names the files of the project that a task hands to a host: through a lookup, a glob, its `src`, or a folder that it
 * sends. Their contents are withheld, so their names are all that tells a reviewer who gets which key.
 */
import { basename, resolve } from 'node:path';
import {
  createInputTest,
  type Content,
  type FileWrite,
  type Inputs,
} from '../../../analysis/questions/host-files/model.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { inputsOf, listInputs } from '../../../formats/jinja/template-files.js';
import { displayName } from '../../../base/source/display-name.js';
import type { Publicity } from '../publicity.js';
import { mapBoth, otherOf, type Both } from '../../model/both.js';
import { listSome } from '../../model/change-line.js';
import { actionOf, type SideKey } from '../../model/model.js';
import type { PlaySide } from '../../plays/play-side.js';

type FileAction = ReturnType<typeof actionOf>;

export interface FileEdits {
  /** What the change does to the file that an input of this side names. Undefined if it leaves the file alone. */
  readonly findFileAction: (name: string, key: SideKey) => FileAction | undefined;
  /** The name of an input as the review prints other files. */
  readonly displayFile: (name: string) => string;
}

/** Returns the functions that look up a file which a task reads. The `paths` of the changed files are real paths. */
export function openFileEdits(
  sides: Both<PlaySide>,
  changed: readonly { readonly paths: Both<string> }[],
): FileEdits {
  const finders = mapBoth(sides, (side, key) => {
    const byPath = new Map(changed.map(({ paths }) => [paths[key], paths]));
    const actions = new Map<string, FileAction | undefined>();
    const find = (name: string): FileAction | undefined => {
      const { files, root } = side.plays().project;
      const paths = byPath.get(files.system.realPath(resolve(root, name)));
      if (paths === undefined) return undefined;
      const kinds = mapBoth(sides, ({ inventory }, other) =>
        paths[other] === '' ? undefined : inventory.files.system.kindOf(paths[other]),
      );
      return actionOf(kinds.old, kinds.new);
    };
    return (name: string) => memo(actions, name, find);
  });
  const displayFile = (name: string): string =>
    displayName(sides.new.inventory.files.system, resolve(sides.new.plays().project.root, name));
  return { findFileAction: (name, key) => finders[key](name), displayFile };
}

/** One file in which the two sides of a task differ. */
export interface Delivery {
  readonly name: string;
  /** The only side that reads it. Undefined if both do, and its content differs. */
  readonly side: SideKey | undefined;
  readonly action: FileAction | undefined;
}

/**
 * Lists the files that only one side reads, and those that both read with different contents. An edited vault is not
 * listed: it may only be encrypted anew, so its edit has an entry of its own.
 */
export function listDeliveries(
  inputs: Both<Inputs>,
  { findFileAction }: FileEdits,
): readonly Delivery[] {
  const texts = mapBoth(
    inputs,
    (ofSide) =>
      new Map(
        listInputs(ofSide)
          .flatMap(({ kind, name, text }) => (kind === 'file' ? [[name, text] as const] : []))
          // If a file is listed both with and without its text, the one with the text comes last and wins.
          .sort(([, left], [, right]) => Math.sign(left.length) - Math.sign(right.length)),
      ),
  );
  const edited = [...texts.new].flatMap(([name, text]): Delivery | [] => {
    const before = texts.old.get(name) ?? text;
    const isEdited = before !== text && !isVaultText(before) && !isVaultText(text);
    return isEdited ? { name, side: undefined, action: 'changed' } : [];
  });
  const ofOneSide = (['new', 'old'] as const).flatMap((side) =>
    [...texts[side].keys()]
      .filter((name) => !texts[otherOf(side)].has(name))
      .map((name) => ({ name, side, action: findFileAction(name, side) })),
  );
  return [...edited, ...ofOneSide];
}

export const readsFile = createInputTest(({ kind }) => kind === 'file');

/** The inputs of those segments of a content that read a file. They are cached, since many hosts share a content. */
const listReadInputs = oncePerObject((content: Content): Inputs =>
  ('segments' in content ? content.segments : []).flatMap((segment) => {
    if (segment.kind === 'text') return [];
    const inputs = segment.kind === 'open' ? inputsOf([segment]) : segment.inputs;
    return readsFile(inputs) ? [inputs] : [];
  }),
);

/**
 * The changed files that the content of one destination reads. A plain copy has none, since its entry names its source.
 * A copy that is no longer written counts as plain only if its source and destination have the same base name.
 */
export function listDeliveriesOfWrites(
  writes: Both<FileWrite | undefined>,
  edits: FileEdits,
): readonly Delivery[] {
  const { old, new: current } = writes;
  const isPlainCopy = current
    ? current.content.kind === 'copy'
    : old?.content.kind === 'copy' && basename(old.path) === basename(old.source ?? '');
  const inputs = mapBoth(writes, (write) =>
    write && !isPlainCopy ? listReadInputs(write.content) : [],
  );
  return listDeliveries(inputs, edits).filter(({ action }) => action !== undefined);
}

/** Leaves out the files that the texts of an entry name already, unless it is news that they are added or removed. */
export function withoutNamed(
  deliveries: readonly Delivery[],
  texts: readonly string[],
): readonly Delivery[] {
  const words = new Set(texts.flatMap((text) => text.split(/[\s,=]+/)));
  return deliveries.filter(
    ({ name, action }) => action === 'added' || action === 'removed' || !words.has(name),
  );
}

/** The most files that a remark for people names. It only counts the rest. */
const maxNamed = 20;

/** Remarks such as "reads keys/ann.pub (added)" and "setup.sh changed". */
export function describeDeliveries(
  deliveries: readonly Delivery[],
  { displayFile, isForPeople }: FileEdits & Pick<Publicity, 'isForPeople'>,
): readonly string[] {
  const alike = groupedBy(deliveries, ({ side, action }) => [side, action].join());
  return Array.from(alike.values(), (group) => {
    const [{ side, action }] = group;
    const names = listSome(
      group.map(({ name }) => displayFile(name)),
      isForPeople ? maxNamed : Infinity,
    );
    if (side === undefined) return `${names} changed`;
    return `${side === 'new' ? 'reads' : 'no longer reads'} ${names}${action ? ` (${action})` : ''}`;
  });
}
