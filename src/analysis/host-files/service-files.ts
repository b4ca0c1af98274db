/**
 * Renders the files that the services of a typed inventory write on a host: the configuration files that a service
 * declares, such as `/etc/app/app.conf`, and the unit files and drop-ins of systemd. Each of these is a `Config`.
 * `placeConfigs` says where they go, and `openConfigWriter` gives their content. No playbook is involved, so their
 * templates see the variables that a host has at the end of an empty play.
 */
import { dirname, resolve } from 'node:path';
import { nowhere } from '../../base/source/source.js';
import { listIncludeFolders } from '../../inventory/load/included-templates.js';
import { overridePath, unitFilePath } from '../../inventory/model/claims.js';
import type { Components, Config } from '../../inventory/model/inventory.js';
import { hidesContent } from '../../inventory/model/service-files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { mapAt } from '../playbooks/nodes.js';
import { planForAnyHost } from '../plays/run-playbooks.js';
import type { Interpreter, Step, Viewpoint } from '../plays/trace.js';
import { endOf } from '../traces/steps.js';
import { copyFile, renderTemplate, renderTemplateAt } from './contents.js';
import type { Renderer } from './renderer.js';
import type { Engine } from './engine.js';
import {
  knownText,
  notRendered,
  type Content,
  type FileWrite,
  type Segment,
  definedEntries,
} from './model.js';
import { createScopes } from './scopes.js';
import { notReadable, openSources, type Access } from '../plays/sources.js';
import { askShared } from './ask-shared.js';
import { resolveDeclared } from '../../base/source/path-from.js';

interface ConfigWriter {
  /** The end of the empty play, whose variables the templates see. */
  readonly step: Step;
  /** The file as the host would get it. Nothing is written to a disk. */
  readonly write: (placed: PlacedConfig, host: string) => FileWrite;
}

export function openConfigWriter(
  inventory: OpenInventory,
  interpreter: Interpreter,
  access: Access,
  engineOf: (run: Step['run']) => Engine,
): ConfigWriter {
  const inventoryFolder = dirname(inventory.loaded?.inventory.path ?? inventory.path);
  const { playbookFolder } = inventory.readSettings(undefined);
  const { project } = interpreter;
  const folder = project.openFolder(playbookFolder ?? inventoryFolder);
  const emptyPlay = { name: undefined, node: mapAt(nowhere, []), folder, importVars: [] };
  const step = endOf(planForAnyHost(interpreter, emptyPlay).run());
  const engine = engineOf(step.run);
  const write = (placed: PlacedConfig, viewpoint: Viewpoint): FileWrite => {
    // `locate` finds the files that the template includes or looks up. The search starts from the file of the template,
    // if there is one, and from the `source` of the inventory that declares it.
    const { template = { file: undefined, source: placed.config.source } } = placed.config;
    const locate = (_subfolder: string, name: string): string | undefined =>
      listIncludeFolders(template, { inventoryFolder, playbookFolder })
        .flatMap((base) => [resolve(base, 'files', name), resolve(base, name)])
        .find(project.files.exists);
    const sources = openSources(access, { locate, home: undefined }, engine.note);
    // Scopes ask for a way to open the files of each step's lookups. There is only one step, so all use `sources`.
    const scopes = createScopes(engine, () => () => sources);
    return writeConfig({ access, engine, scopes, sources }, placed, viewpoint);
  };
  return {
    step,
    // Hosts that give the template the same values share the result. The key is the config, because `placeConfigs`
    // wraps it in a new object each time.
    write: (placed, host) =>
      askShared({ step, host }, placed.config, (viewpoint) => write(placed, viewpoint)),
  };
}

/** A config with its destination, and the units that it restarts or reloads. */
interface PlacedConfig extends Pick<FileWrite, 'name' | 'path' | 'source' | 'notifies'> {
  readonly config: Config;
}

/** All files of a service. One whose destination is not known is left out. */
export function placeConfigs(
  service: string,
  { configs, processes }: Components,
): readonly PlacedConfig[] {
  const place = (
    config: Config | undefined,
    path: string | undefined,
    notifies: readonly string[] = [],
  ): PlacedConfig | [] => {
    if (config === undefined || path === undefined) return [];
    const file = config.template?.file ?? config.copy;
    const source = file && resolveDeclared(file);
    return { config, path, source, notifies, name: `service ${service}` };
  };
  const listNotifiedUnits = ({ name }: Config): readonly string[] =>
    processes
      .filter(({ restartOn, reloadOn }) =>
        [...restartOn, ...reloadOn].some((trigger) => trigger.name === `config.${name}`),
      )
      .flatMap(({ unit }) => unit?.value ?? []);
  return [
    ...configs.map((config) => place(config, config.path?.value, listNotifiedUnits(config))),
    ...processes.flatMap(({ unit, unitFile, overrides }) => [
      place(unitFile, unit && unitFilePath(unit.value)),
      ...overrides.map((config) => place(config, unit && overridePath(unit.value, config.name))),
    ]),
  ].flat();
}

function writeConfig(
  renderer: Renderer,
  { config, ...placed }: PlacedConfig,
  viewpoint: Viewpoint,
): FileWrite {
  const { engine, sources, scopes } = renderer;
  const { source } = placed;
  const render = (): Content => {
    const scope = scopes.open(viewpoint);
    // The content is a literal text or a template in the inventory itself, or else a file to copy or to render.
    const { inline, isLiteral } = config.template ?? {};
    if (inline !== undefined && isLiteral)
      return { kind: 'copy', segments: [{ kind: 'text', text: inline.value }] };
    if (inline !== undefined)
      return withNewline(
        renderTemplate(renderer, scope, { name: '', text: inline.value }),
        inline.value,
      );
    if (source === undefined || !sources.mayRead(source))
      return notRendered(source ? notReadable : 'its text is not known yet', []);
    if (config.copy !== undefined) return copyFile(renderer, source);
    const written = sources.read(source);
    return withNewline(
      renderTemplateAt(renderer, scope, source),
      written.unknown ? '' : written.text,
    );
  };
  const { owner, group, sensitive, mode = sensitive ? '0600' : undefined } = config;
  const toSegments = (text: string | undefined): readonly Segment[] | undefined =>
    text === undefined ? undefined : [{ kind: 'text', text }];
  return {
    ...placed,
    target: undefined,
    span: config,
    content: engine.evaluate(render) ?? notRendered('only Ansible can render it', []),
    attributes: definedEntries([
      ['mode', toSegments(mode?.padStart(4, '0'))],
      ['owner', toSegments(owner?.value)],
      ['group', toSegments(group?.value)],
    ] as const),
    conditions: [],
    isPrivate: hidesContent(config),
    isSensitive: hidesContent(config),
    used: sources.used,
    inputs: [],
  };
}

/** Restores the last newline of a template. Our role for services never drops it, unlike Ansible's `template`. */
function withNewline(content: Content, template: string): Content {
  if (content.kind !== 'text' || !template.endsWith('\n')) return content;
  const text = knownText(content.segments);
  if (text === undefined || /[\r\n]$/.test(text)) return content;
  return { ...content, segments: [...content.segments, { kind: 'text', text: '\n' }] };
}
