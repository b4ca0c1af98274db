/**
 * The list of tags, and the view of one tag: its includes, services, hosts and variables, with the
 * number of hosts on which each value wins.
 */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { Filter } from './filter.js';
import { HostList } from './host-list.js';
import { List } from './list.js';
import type { Model } from './model.js';
import { counted, Empty, Missing, Section, TagChip } from './parts.js';
import { linkTo } from './route.js';
import { SettingRow } from './setting-row.js';
import type { PageTag } from './shape.js';
import { UnreadFiles } from './unread-files.js';
import type { ViewProps } from './view.js';

const orderNote = 'By order: a tag wins over the tags above it.';

export function Tags({ model }: ViewProps): JSX.Element {
  const rows = useMemo(
    () => model.data.tags.map((tag, index) => ({ tag, hosts: model.hostsOfTag(index).length })),
    [model],
  );
  return (
    <>
      <h1 tabIndex={-1}>{model.say('Tags')}</h1>
      <p class="facts">{model.data.isOrdinary ? 'By depth below all.' : orderNote}</p>
      <Filter
        items={rows}
        labelOf={({ tag }) => `${tag.name} ${tag.description ?? ''}`}
        namesOf={({ tag }) => [tag.name]}
        label="Filter by name"
        noun={model.say('tag')}
      >
        {(matches) => (
          <List
            items={matches}
            label={model.say('Tags')}
            height={37}
            empty={model.say(rows.length === 0 ? 'There are no tags.' : 'No tag matches.')}
            row={({ tag, hosts }, tabIndex) => (
              <a class="row link tag" href={linkTo('tag', tag.name)} data-row tabIndex={tabIndex}>
                <span class="count">{tag.order}</span>
                <span class="head">{tag.name}</span>
                <span class="labels note">{tag.description}</span>
                <span class="from">
                  {counted(tag.vars.length + (tag.defaults?.length ?? 0), 'value')},{' '}
                  {counted(hosts, 'host')}
                </span>
              </a>
            )}
          />
        )}
      </Filter>
      {model.data.everywhere.length > 0 && (
        <Section title="Values of every host" note={model.say('overridden by the values of tags')}>
          <List
            items={model.settings(model.data.everywhere)}
            label="Values of every host"
            height={37}
            empty=""
            row={(setting, tabIndex) => (
              <SettingRow
                model={model}
                setting={setting}
                tag={undefined}
                hosts={model.data.hosts.length}
                tabIndex={tabIndex}
              />
            )}
          />
        </Section>
      )}
      <Defaults model={model} settings={model.data.defaults} hosts={model.data.hosts.length} />
    </>
  );
}

export function TagView({ model, route }: ViewProps): JSX.Element {
  const [name = ''] = route.names;
  const number = model.tagNumber(name);
  const tag = model.data.tags[number ?? -1];
  const hosts = useMemo(
    () => (number === undefined ? [] : model.hostsOfTag(number)),
    [model, number],
  );
  if (tag === undefined) return <Missing name={name} noun={model.say('tag')} list="tags" />;
  return (
    <>
      <h1 tabIndex={-1}>
        <span class="of">{model.say('Tag')}</span> {name}
      </h1>
      <p class="facts">
        {model.say('Order')} {tag.order}
        {tag.priority !== undefined && `, priority ${tag.priority}`}{' '}
        <span class="place">{model.location(tag.location)}</span>
      </p>
      {tag.description !== undefined && <p>{tag.description}</p>}
      <Relations data={model.data} tag={tag} />
      {tag.services.length > 0 && <AssignedServices services={tag.services} />}
      {tag.transport && <TagTransport model={model} fields={tag.transport} />}
      <TagValues model={model} tag={tag} hosts={hosts.length} />
      <Defaults model={model} settings={tag.defaults} hosts={hosts.length} />
      <Section title="Hosts" note={counted(hosts.length, 'host')}>
        {hosts.length === 0 ? (
          <Empty>{model.say('No host has this tag.')}</Empty>
        ) : (
          <HostList model={model} hosts={hosts} />
        )}
      </Section>
    </>
  );
}

/** Shows the patterns of a tag, the tags that it includes, and the tags that include it. */
function Relations({
  data: { tags, isOrdinary },
  tag: { name, includes, patterns = [] },
}: {
  readonly data: Model['data'];
  readonly tag: PageTag;
}): JSX.Element | null {
  const includedBy = tags.filter((tag) => tag.includes.includes(name)).map((tag) => tag.name);
  if (patterns.length + includes.length + includedBy.length === 0) return null;
  return (
    <dl class="pairs">
      {patterns.length > 0 && (
        <>
          <dt>Matches</dt>
          <dd class="chips">
            {patterns.map((pattern) => (
              <code key={pattern}>{pattern}</code>
            ))}
          </dd>
        </>
      )}
      {includes.length > 0 && (
        <TagPair title={isOrdinary ? 'Parents' : 'Includes'} names={includes} />
      )}
      {includedBy.length > 0 && (
        <TagPair title={isOrdinary ? 'Children' : 'Included by'} names={includedBy} />
      )}
    </dl>
  );
}

function TagPair({
  title,
  names,
}: {
  readonly title: string;
  readonly names: readonly string[];
}): JSX.Element {
  return (
    <>
      <dt>{title}</dt>
      <dd class="chips">
        {names.map((name) => (
          <TagChip key={name} name={name} />
        ))}
      </dd>
    </>
  );
}

function AssignedServices({ services }: { readonly services: PageTag['services'] }): JSX.Element {
  return (
    <Section title="Services" note="assigned to its hosts">
      <ul class="plain">
        {services.map(([service, state]) => (
          <li key={service}>
            <a href={linkTo('service', service)}>{service}</a>{' '}
            {state === 'absent' && <span class="badge">absent</span>}
          </li>
        ))}
      </ul>
    </Section>
  );
}

function TagTransport({
  model,
  fields,
}: {
  readonly model: Model;
  readonly fields: PageTag['vars'];
}): JSX.Element {
  return (
    <Section title="Transport" note="how Ansible reaches its hosts">
      {fields.length === 0 && <Empty>This tag removes the transport of the lower layers.</Empty>}
      <ul class="plain">
        {model.settings(fields).map(({ path, text, location }) => (
          <li key={path}>
            <strong>{path}</strong> <code>{text}</code> <span class="place">{location}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function TagValues({
  model,
  tag: { name, vars },
  hosts,
}: {
  readonly model: Model;
  readonly tag: PageTag;
  readonly hosts: number;
}): JSX.Element {
  return (
    <Section title="Values" note={model.say('set by this tag')}>
      <UnreadFiles files={model.data.unread?.files.filter(({ group }) => group === name) ?? []} />
      <List
        items={model.settings(vars)}
        label={`Values of ${name}`}
        height={37}
        empty={model.say('This tag sets no variables.')}
        row={(setting, tabIndex) => (
          <SettingRow
            model={model}
            setting={setting}
            tag={name}
            hosts={hosts}
            tabIndex={tabIndex}
          />
        )}
      />
    </Section>
  );
}

function Defaults({
  model,
  settings,
  hosts,
}: {
  readonly model: Model;
  readonly settings: PageTag['defaults'];
  readonly hosts: number;
}): JSX.Element | null {
  if (settings === undefined) return null;
  return (
    <Section title="Defaults" note="overridden by all vars and variables files">
      <List
        items={model.settings(settings)}
        label="Defaults"
        height={37}
        empty="There are no defaults."
        row={(setting, tabIndex) => (
          <SettingRow
            model={model}
            setting={setting}
            tag={undefined}
            hosts={hosts}
            tabIndex={tabIndex}
            isDefault
          />
        )}
      />
    </Section>
  );
}
