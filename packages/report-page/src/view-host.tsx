/** One host: its tags, its services, the groups that expressions add it to, and its variables. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { HostVariables } from './host-variables.js';
import { groupAt, isGroup, type Model } from './model.js';
import { counted, Empty, Missing, SourceLocation, Section, TagChip, Value } from './parts.js';
import { linkTo } from './route.js';
import type { PageKind } from './shape.js';
import { PathText } from './value-row.js';
import type { ViewProps } from './view.js';

export function HostView({ model, route }: ViewProps): JSX.Element {
  const [name = '', path] = route.names;
  const host = model.hostNumber(name);
  if (host === undefined) return <OtherHost model={model} name={name} />;
  const kind = model.kindOf(host);
  return (
    <>
      <h1 tabIndex={-1}>
        <span class="of">Host</span> <PathText path={name} />
      </h1>
      <p class="facts">
        <span class="place">{model.location(model.data.hosts[host]?.[2] ?? -1)}</span>{' '}
        <SimilarHosts model={model} host={host} />
      </p>
      <HostTags model={model} kind={kind} />
      {kind !== undefined && kind.services.length > 0 && (
        <HostServices model={model} services={kind.services} />
      )}
      <HostGroups model={model} host={host} />
      <HostVariables model={model} host={host} name={name} path={path} />
    </>
  );
}

/** The view of a host that is disabled or unknown. */
function OtherHost({ model, name }: { readonly model: Model; readonly name: string }): JSX.Element {
  const disabled = model.data.disabled?.find(([hostName]) => hostName === name);
  if (disabled === undefined) return <Missing name={name} noun="host" list="hosts" />;
  const [, reason, location] = disabled;
  return (
    <>
      <h1 tabIndex={-1}>
        <span class="of">Host</span> <PathText path={name} />
      </h1>
      <p class="health fair">
        This host is disabled{reason !== null && ` (${reason})`}, so Ansible does not get it.{' '}
        <SourceLocation location={model.location(location)} />
      </p>
    </>
  );
}

/** Links to the other hosts that list the same tags. */
function SimilarHosts({
  model,
  host,
}: {
  readonly model: Model;
  readonly host: number;
}): JSX.Element | null {
  const kind = model.data.hosts[host]?.[1] ?? -1;
  const otherCount = (model.hostsOfKind()[kind]?.length ?? 1) - 1;
  if (otherCount === 0) return null;
  const names = (model.data.kinds[kind]?.listed ?? []).map(
    (tag) => model.data.tags[tag]?.name ?? '',
  );
  return (
    <a href={linkTo('kind', ...names)}>
      {counted(otherCount, 'other host')} with{' '}
      {model.say(names.length === 0 ? 'no tags either' : 'the same tags')}
    </a>
  );
}

function HostTags({
  model,
  kind,
}: {
  readonly model: Model;
  readonly kind: PageKind | undefined;
}): JSX.Element {
  const { tags } = model.data;
  return (
    <Section
      title={model.say('Tags')}
      note={
        model.data.isOrdinary ? 'with their depth' : 'with their order, lowest precedence first'
      }
    >
      {kind === undefined || kind.tags.length === 0 ? (
        <Empty>{model.say('This host has no tags.')}</Empty>
      ) : (
        <ul class="chips">
          {kind.tags.map((tag) => (
            <li key={tag}>
              <TagChip
                name={tags[tag]?.name ?? ''}
                order={tags[tag]?.order}
                isListed={kind.listed.includes(tag)}
                via={kind.listed.includes(tag) ? undefined : viaOf(model, kind.listed, tag)}
              />
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

/** Returns the name of the tag that includes `tag`, on the shortest path from the listed tags. */
function viaOf({ data, tagNumber }: Model, listed: readonly number[], tag: number): string {
  const includers = new Map<number, number>();
  const queue = [...listed];
  for (const includer of queue) {
    for (const name of data.tags[includer]?.includes ?? []) {
      const included = tagNumber(name);
      if (included === undefined || includers.has(included) || listed.includes(included)) continue;
      includers.set(included, includer);
      queue.push(included);
    }
  }
  return data.tags[includers.get(tag) ?? -1]?.name ?? '';
}

function HostServices({
  model: { data },
  services,
}: {
  readonly model: Model;
  readonly services: PageKind['services'];
}): JSX.Element {
  return (
    <Section title="Services" note="in the order in which they run">
      <ul class="plain services">
        {services.map(([service, state, tag]) => {
          const pageService = data.services[service];
          return (
            <li key={service}>
              <span class="count">{pageService?.order}</span>{' '}
              <a href={linkTo('service', pageService?.name ?? '')}>{pageService?.name}</a>{' '}
              {state === 1 && <span class="badge">absent</span>}{' '}
              <span class="note">from tag {data.tags[tag]?.name}</span>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}

function HostGroups({
  model,
  host,
}: {
  readonly model: Model;
  readonly host: number;
}): JSX.Element | null {
  const groups = useMemo(() => model.leavesOf(host).filter(isGroup), [model, host]);
  if (groups.length === 0) return null;
  return (
    <Section
      title="Groups"
      note="created by expressions, in addition to those of its tags and services"
    >
      <ul class="plain">
        {groups.map((leaf) => {
          const [part] = leaf.winners;
          return (
            <li key={leaf.path}>
              <a href={linkTo('variable', leaf.path)}>{groupAt(leaf.path)}</a>{' '}
              {part !== undefined && (
                <>
                  <span class="note">{part.kind}</span> <Value text={part.text} isWhole />{' '}
                  <SourceLocation location={part.location} />
                </>
              )}
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
