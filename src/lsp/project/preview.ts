/** The file that a template gives on a host, as `render` prints it. Nothing is decrypted, and secrets are hidden. */
import { listHostFiles } from '../../analysis/catalog/files-of-hosts.js';
import type { HostFile } from '../../analysis/host-files/model.js';
import { openPlays, type Plays } from '../../analysis/traces/open-plays.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { renderHost } from '../../query/render/render-host.js';
import { contentsText, listRemarks } from '../../query/render/render-text.js';
import { noKeyring } from './no-keyring.js';
import { lacksAnsible, type OpenEnvironment, type ProjectView } from './open-environment.js';

interface TemplateHost {
  readonly environment: string;
  readonly host: string;
  /** The destinations. */
  readonly paths: readonly string[];
}

export interface Preview {
  readonly paths: readonly string[];
  readonly text: string;
  readonly errors: readonly string[];
  readonly notes: readonly string[];
}

/** The hosts that get the template, or else a file that includes it. Without any, `notes` says why. */
export function listTemplateHosts(
  views: readonly ProjectView[],
  template: string,
): { readonly hosts: readonly TemplateHost[]; readonly notes: readonly string[] } {
  const environments = views.flatMap(({ opened }) => opened ?? []);
  const lists: TemplateHost[][] = [];
  for (const opened of environments) {
    const plays = playsOf(opened);
    const written = findWritten(plays, template);
    const files = written.length > 0 ? written : findIncluding(plays, template);
    lists.push(
      Array.from(
        groupedBy(files, ({ host }) => host),
        ([host, own]) => ({ environment: opened.environment.name, host, paths: listPaths(own) }),
      ),
    );
  }
  const hosts = lists.flat();
  const reason =
    environments.length === 0
      ? 'No inventory was found for this file. The setting `inventory` names one.'
      : 'No task or service is known to write this file on a host, or to include it.';
  const notes = [...new Set(environments.flatMap(listNotes))];
  return { hosts, notes: hosts.length === 0 ? [...notes, reason] : notes };
}

export async function previewTemplate(
  views: readonly ProjectView[],
  template: string,
  { environment, host }: Omit<TemplateHost, 'paths'>,
): Promise<Preview> {
  const opened = views.find((view) => view.opened?.environment.name === environment)?.opened;
  if (opened === undefined)
    return {
      paths: [],
      text: '',
      errors: [`the environment ${environment} is gone, or another is selected`],
      notes: [],
    };
  const plays = playsOf(opened);
  const render = (file: string): ReturnType<typeof renderHost> =>
    renderHost(plays, { host, file, reveals: false, openKeyring: () => noKeyring });
  const own = await render(template);
  const outer = own.files.length > 0 ? [] : findIncluding(plays, template, host);
  const files = [...own.files];
  for (const path of listPaths(outer)) pushAll(files, (await render(path)).files);
  const rendered = { ...own, files };
  const { errors, notes } = listRemarks(rendered, true);
  return {
    paths: listPaths(files),
    text: contentsText(rendered),
    errors: files.length === 0 ? [`no task or service writes this file on ${host}`] : errors,
    notes: [
      ...(outer.length === 0 ? [] : ['this is the whole file, which includes the template']),
      ...notes,
      ...listNotes(opened),
    ],
  };
}

function listNotes(opened: OpenEnvironment): readonly string[] {
  if (lacksAnsible(opened)) return ['The hosts are not known without Ansible.'];
  const { isSound, unreadSources } = opened.inventory;
  return isSound && unreadSources.length === 0
    ? []
    : [`${opened.environment.name} has an error, or was not read whole.`];
}

function playsOf({ project, inventory, resolved }: OpenEnvironment): Plays {
  return openPlays(project(), inventory, resolved);
}

function listPaths(files: readonly { readonly path: string }[]): readonly string[] {
  return [...new Set(files.map(({ path }) => path))];
}

/** The files of all hosts whose source is the template. */
function findWritten(plays: Plays, template: string): readonly HostFile[] {
  const { system } = plays.project.files;
  const real = system.realPath(template);
  return listHostFiles(plays, {
    isWanted: (_path, source) => source !== undefined && system.realPath(source) === real,
  });
}

/** The files that include, import or look up the template. Only those that can are rendered to find out. */
function findIncluding(plays: Plays, template: string, host?: string): readonly HostFile[] {
  const { files } = plays.project;
  const real = files.system.realPath(template);
  const readsFiles = (text: string): boolean => /\b(?:include|import|lookup|query|q)\b/.test(text);
  return listHostFiles(plays, {
    host,

    isWanted: (_path, source) =>
      source === undefined || files.readIf(source, readsFiles) !== undefined,
  }).filter(({ writes }) => writes.some(({ used }) => used.has(real)));
}
