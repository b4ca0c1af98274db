/**
 * Finds two tags of a host that set a login differently, and whose vaults in `group_vars` Ansible ranks against their `order`.
 * The host then gets the user of one tag with the password of the other. A written `priority` shows that the author knows.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { spanOf } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Tag } from '../model/inventory.js';
import { safeName, variableName } from '../model/safe-name.js';
import { listTagTransports } from '../model/tag-entries.js';
import { indexTagsByGroup } from '../model/tag-groups.js';
import type { VarsFile } from '../resolve/host-files.js';
import type { HostWarning, Warn } from '../resolve/host-warnings.js';
import type { RankedGroup } from '../resolve/layer.js';
import type { ResolvedHost } from '../resolve/resolved-host.js';
import { writtenVariables } from '../resolve/transport.js';
import { identical } from '../resolve/unify.js';
import type { HostView, HostViews } from './view-hosts.js';

interface Vault {
  readonly group: RankedGroup;
  readonly file: VarsFile;
}

/** `warning` applies to a host that gets the value `login` for the variable `name`. */
interface Reversal {
  readonly name: string;
  readonly login: Node;
  readonly warning: HostWarning;
}

const loginName = /(?:^|_)(?:user|user_?name|login)$/i;

const loginsOf = /* @__PURE__ */ oncePerObject((tag: Tag): ReadonlyMap<string, Node> => {
  const values = [
    ...(tag.vars?.entries ?? []).map(({ key, value }) => ({ name: key, value })),
    ...listTagTransports(tag).flatMap(({ transport }) =>
      writtenVariables(transport, { address: undefined }),
    ),
  ];
  return new Map(
    values
      .filter(({ name }) => loginName.test(safeName(name)))
      .map(({ name, value }) => [name, value]),
  );
});

/** Returns a function that checks one host. */
export function vaultOrderChecker(
  views: HostViews,
  warn: Warn,
): (host: ResolvedHost, view: HostView) => void {
  const reversals = new Map<readonly RankedGroup[], readonly Reversal[]>();
  return ({ host, tags }, view) => {
    const ofHost = memo(reversals, view.groups, () => listReversals(tags, view.groups, views));
    for (const { name, login, warning } of ofHost) {
      const value = view.findOwn(variableName(name, views.inventory.ansible));
      if (value && identical(value, login)) warn(host, warning);
    }
  };
}

function listReversals(
  tags: readonly Tag[],
  groups: readonly RankedGroup[],
  { inventory, files }: HostViews,
): Reversal[] {
  const findVault = (tag: Tag): Vault | undefined =>
    groups
      .filter(({ name }) => indexTagsByGroup(inventory).get(name) === tag)
      .flatMap((group) => {
        const file = files.filesOf('group_vars', group.name).find((each) => each.isEncrypted);
        return file ? { group, file } : [];
      })
      .at(-1);
  const compare = (high: Tag, low: Tag): Reversal | [] => {
    const [name, login] =
      [...loginsOf(high)].find(
        ([key, value]) => !identical(value, loginsOf(low).get(key) ?? value),
      ) ?? [];
    if (name === undefined || login === undefined) return [];
    const [loser, winner] = [findVault(high), findVault(low)];
    if (!loser || !winner || groups.indexOf(winner.group) < groups.indexOf(loser.group)) return [];
    return { name, login, warning: describeReversal(name, [high, low], loser, winner) };
  };
  const withLogin = tags.filter((tag) => tag.priority === undefined && loginsOf(tag).size > 0);
  return withLogin.flatMap((high) =>
    withLogin.flatMap((low) => (low.order < high.order ? compare(high, low) : [])),
  );
}

function describeReversal(
  name: string,
  [high, low]: readonly [Tag, Tag],
  loser: Vault,
  winner: Vault,
): HostWarning {
  const isDeeper = winner.group.depth > loser.group.depth;
  const reason = isDeeper ? 'its group is deeper' : 'its name sorts later';
  return {
    code: 'lint/vault-order',
    span: high,
    message: (hosts) =>
      `tag \`${high.name}\` decides \`${name}\` on ${hosts}, but the encrypted \`${winner.file.vars.source.name}\` wins over \`${loser.file.vars.source.name}\``,
    related: [{ span: spanOf(low), message: `the vault of this tag wins, because ${reason}` }],
    help: isDeeper
      ? 'move the passwords to the `vars` of the tags as `!vault` text, because `priority` only ranks groups of one depth'
      : `set \`priority: 2\` on \`${high.name}\`, so that its password wins too`,
    isLikelyMistake: true,
  };
}
