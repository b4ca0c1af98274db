/** For a command that asks about one host, in a project with several inventories and no default. */
import type { Context } from '../arguments/context.js';
import { detectOrdinary, readOpenOptions, type OrdinaryFlagValues } from './ordinary-flags.js';
import { listInventoriesWith } from './inventories-with-host.js';
import { useEnvironment } from '../../analysis/discover/use-environment.js';

/** Takes the only inventory that has the host, if all could be read. Otherwise the command fails, and lists them. */
export async function detectForHost(
  given: Context,
  options: OrdinaryFlagValues,
  host: string | undefined,
): Promise<Context> {
  const context = detectOrdinary(given, { ...options, searches: true });
  const { project } = context;
  if (host === undefined || project === undefined || project.environments.length < 2)
    return context;
  const [only, other] = await listInventoriesWith(
    project,
    host,
    readOpenOptions(given.system, options),
  );
  const named =
    only && other === undefined
      ? useEnvironment(
          { ...given, system: project.system },
          only,
          `, the only inventory that has \`${host}\``,
        )
      : undefined;
  return named ? detectOrdinary(named, options) : context;
}
