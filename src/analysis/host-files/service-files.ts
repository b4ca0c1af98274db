/** The configs, unit files and drop-ins of the services of a typed inventory. They need no playbook. */
import { dirname, resolve } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { pathFrom } from '../../base/source/path-from.js';
import { nowhere } from '../../base/source/source.js';
import { listIncludeFolders } from '../../inventory/load/included-templates.js';
import { overridePath, unitFilePath } from '../../inventory/model/claims.js';
import type { Components, Config } from '../../inventory/model/inventory.js';
import { hidesContent } from '../../inventory/model/service-files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { mapAt } from '../playbooks/nodes.js';
import { planForAnyHost } from '../plays/run-playbooks.js';
import type { Interpreter, Step } from '../plays/trace.js';
import { endOf } from '../traces/steps.js';
import { copyFile, renderTemplate, renderTemplateAt } from './contents.js';
import type { Renderer } from './renderer.js';
import type { Engine } from './engine.js';
import { knownText, notRendered, type Content, type FileWrite, type Segment } from './model.js';
import { createScopes } from './scopes.js';
import { notReadable, openSources, type Access } from '../plays/sources.js';

interface ConfigWriter {
  /** The step whose variables the templates of services see. */
  readonly step: Step;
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
  const { project, sharing } = interpreter;
  const folder = project.openFolder(playbookFolder ?? inventoryFolder);
  const play = { name: undefined, node: mapAt(nowhere, []), folder, importVars: [] };
  const step = endOf(planForAnyHost(interpreter, play).run());
  const engine = engineOf(step.run);
  const writers = new Map<Config, (host: string) => FileWrite>();
  const openWriter = (placed: PlacedConfig): ((host: string) => FileWrite) => {
    const { template = { file: undefined, source: placed.config.source } } = placed.config;
    const folders = listIncludeFolders(template, { inventoryFolder, playbookFolder });
    const locate = (_subfolder: string, name: string): string | undefined =>
      folders
        .flatMap((one) => [resolve(one, 'files', name), resolve(one, name)])
        .find((path) => project.files.system.kindOf(path));
    return sharing.share((host) => {
      const sources = openSources(access, { locate, home: undefined }, engine.note);
      return writeConfig(
        { access, engine, scopes: createScopes(engine, () => () => sources), sources },
        placed,
        step,
        host,
      );
    });
  };
  return {
    step,
    write: (placed, host) => memo(writers, placed.config, () => openWriter(placed))(host),
  };
}

interface PlacedConfig extends Pick<FileWrite, 'name' | 'path' | 'source' | 'notifies'> {
  readonly config: Config;
}

export function placeConfigs(
  service: string,
  { configs, processes }: Components,
): readonly PlacedConfig[] {
  const place = (
    config: Config,
    path: string | undefined,
    notifies: readonly string[],
  ): PlacedConfig | [] => {
    const file = config.template?.file ?? config.copy;
    const source = file && pathFrom(file.span.source, file.value);
    return path === undefined ? [] : { config, path, source, notifies, name: `service ${service}` };
  };
  const listUnits = ({ name }: Config): readonly string[] =>
    processes.flatMap(({ unit, restartOn, reloadOn }) =>
      [...restartOn, ...reloadOn].some((one) => one.name === `config.${name}`)
        ? (unit?.value ?? [])
        : [],
    );
  return [
    ...configs.flatMap((config) => place(config, config.path?.value, listUnits(config))),
    ...processes.flatMap(({ unit, unitFile, overrides }) => [
      ...(unitFile ? [place(unitFile, unit && unitFilePath(unit.value), [])].flat() : []),
      ...overrides.flatMap((config) =>
        place(config, unit && overridePath(unit.value, config.name), []),
      ),
    ]),
  ];
}

function writeConfig(
  renderer: Renderer,
  { config, ...placed }: PlacedConfig,
  step: Step,
  host: string,
): FileWrite {
  const { engine, sources, scopes } = renderer;
  const { source } = placed;
  const render = (): Content => {
    const scope = scopes.open({ step, host });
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
  const attributes = (
    [
      ['mode', mode?.padStart(4, '0')],
      ['owner', owner?.value],
      ['group', group?.value],
    ] as const
  ).flatMap(([key, text]) =>
    text === undefined ? [] : [[key, [{ kind: 'text', text }] as readonly Segment[]] as const],
  );
  return {
    ...placed,
    target: undefined,
    span: config,
    content: engine.evaluate(render) ?? notRendered('only Ansible can render it', []),
    attributes: new Map(attributes),
    conditions: [],
    isPrivate: hidesContent(config),
    isSensitive: hidesContent(config),
    used: sources.used,
    inputs: [],
  };
}

/** Unlike Ansible, the role never drops the last newline of a template. */
function withNewline(content: Content, template: string): Content {
  const text = content.kind === 'text' ? knownText(content.segments) : undefined;
  if (
    content.kind !== 'text' ||
    text === undefined ||
    /[\r\n]$/.test(text) ||
    !template.endsWith('\n')
  )
    return content;
  return { ...content, segments: [...content.segments, { kind: 'text', text: '\n' }] };
}
