/**
 * Provides an evaluator for an inventory that a command has opened. The other hosts, their files
 * and the vault passwords are read only if a template needs them.
 */
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { once } from '../../base/data/memo.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import { viewAsPlay, viewAsPlayDecrypted, type PlayOptions } from '../layers/play-view.js';
import { createEvaluator, type Evaluator } from './evaluator.js';
import { withVault } from './open-vault.js';
import {
  toTemplateInventory,
  variablesOfHost,
  type VariableOptions,
} from './resolved-variables.js';
import type { Scope } from './scopes.js';

/** `playbookDir` decides which variables folders the hosts in `hostvars` have. */
export interface EvaluationOptions
  extends VariableOptions, Pick<PlayOptions, 'playbookDir' | 'openKeyring'> {}

/** Gives the scope of a task on a host, which has been through `play-view.ts`. */
export type ScopeOpener = (view: ResolvedInventory, host: ResolvedHost) => Scope;

/** `attempt` is called again whenever something that it needs has been decrypted. */
export async function withEvaluator<T>(
  inventory: OpenInventory,
  options: EvaluationOptions,
  attempt: (evaluator: Evaluator, openScope: ScopeOpener) => T,
): Promise<T> {
  const { playbookDir, openKeyring } = options;
  const { loaded, format } = inventory;
  const files =
    format === 'typed'
      ? [loaded.inventory.path]
      : loaded.workspace.documents.map(({ source }) => source.path);
  const listAll = once(() => inventory.select(everything).value);
  let view: ResolvedInventory | undefined;
  const viewAll = (): ResolvedInventory =>
    (view ??= viewAsPlay(inventory, listAll(), { playbookDir }).value);
  const run = (): Promise<T> =>
    withVault(openKeyring, (decrypt) => {
      const whole = toTemplateInventory({ listAll, viewAll, files }, options);
      const evaluator = createEvaluator(whole, { decrypt });
      return attempt(evaluator, (shown, host) =>
        evaluator.openScope(host.host.name, variablesOfHost(shown, host, options)),
      );
    });
  const result = await run();
  if (!hasClosedFiles(view) || !openKeyring().isConfigured) return result;
  view = (await viewAsPlayDecrypted(inventory, listAll(), { playbookDir, openKeyring })).value;
  return await run();
}

function hasClosedFiles(view: ResolvedInventory | undefined): boolean {
  return listAllFiles(view?.hosts ?? []).some((file) => file.isEncrypted && file.unread);
}
