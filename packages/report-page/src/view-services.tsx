/**
 * The list of services, and the view of one service: its components, the resources that they own,
 * the tags that assign it, and its hosts.
 */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { Filter } from './filter.js';
import { HostList } from './host-list.js';
import { List } from './list.js';
import type { Model } from './model.js';
import { counted, Empty, Missing, Section, TagChip } from './parts.js';
import { linkTo } from './route.js';
import type { PageClaim, PageComponent, PageField, PageService } from './shape.js';
import type { ViewProps } from './view.js';

export function Services({ model }: ViewProps): JSX.Element {
  const rows = useMemo(
    () =>
      model.data.services.map((service, index) => ({
        service,
        hosts: model.hostsOfService(index, 0).length,
        absent: model.hostsOfService(index, 1).length,
      })),
    [model],
  );
  return (
    <>
      <h1 tabIndex={-1}>Services</h1>
      <p class="facts">
        In the order in which they run. <a href={linkTo('matrix')}>Services × hosts</a>
      </p>
      <Filter
        items={rows}
        labelOf={({ service }) => service.name}
        namesOf={({ service }) => [service.name]}
        label="Filter by name"
        noun="service"
      >
        {(matches) => (
          <List
            items={matches}
            label="Services"
            height={37}
            empty={rows.length === 0 ? 'There are no services.' : 'No service matches.'}
            row={({ service, hosts, absent }, tabIndex) => (
              <a
                class="row link tag"
                href={linkTo('service', service.name)}
                data-row
                tabIndex={tabIndex}
              >
                <span class="count">{service.order}</span>
                <span class="head">{service.name}</span>
                <span class="labels note">
                  {service.components.map((component) => component.name).join(', ')}
                </span>
                <span class="from">
                  {counted(hosts, 'host')}
                  {absent > 0 && `, absent on ${absent.toLocaleString('en')}`}
                </span>
              </a>
            )}
          />
        )}
      </Filter>
    </>
  );
}

export function ServiceView({ model, route }: ViewProps): JSX.Element {
  const [name = ''] = route.names;
  const number = model.serviceNumber(name);
  const service = model.data.services[number ?? -1];
  const hosts = useMemo(
    () => (number === undefined ? [] : model.hostsOfService(number, 0)),
    [model, number],
  );
  const absent = useMemo(
    () => (number === undefined ? [] : model.hostsOfService(number, 1)),
    [model, number],
  );
  if (service === undefined) return <Missing name={name} noun="service" list="services" />;
  return (
    <>
      <h1 tabIndex={-1}>
        <span class="of">Service</span> {name}
      </h1>
      <Facts model={model} service={service} />
      <Components model={model} components={service.components} />
      {service.claims.length > 0 && <Claims claims={service.claims} />}
      <Section title="Hosts" note={`present on ${counted(hosts.length, 'host')}`}>
        {hosts.length === 0 ? (
          <Empty>This service is not present on any host.</Empty>
        ) : (
          <HostList model={model} hosts={hosts} />
        )}
      </Section>
      {absent.length > 0 && <AbsentHosts model={model} hosts={absent} />}
    </>
  );
}

/** Shows a service's order and location, and the tags that assign it. */
function Facts({
  model,
  service: { name, order, location, file },
}: {
  readonly model: Model;
  readonly service: PageService;
}): JSX.Element {
  const assigningTags = model.data.tags.filter((tag) =>
    tag.services.some(([service]) => service === name),
  );
  return (
    <>
      <p class="facts">
        Order {order ?? 'unknown'} <span class="place">{model.location(location)}</span>
        {file !== undefined && (
          <>
            {' '}
            in <span class="place">{file}</span>
          </>
        )}
      </p>
      <dl class="pairs">
        <dt>Assigned by</dt>
        <dd class="chips">
          {assigningTags.length === 0 ? (
            <span class="note">no tag</span>
          ) : (
            assigningTags.map((tag) => <TagChip key={tag.name} name={tag.name} />)
          )}
        </dd>
      </dl>
    </>
  );
}

function Claims({ claims }: { readonly claims: readonly PageClaim[] }): JSX.Element {
  return (
    <Section title="Owns">
      <ul class="plain">
        {claims.map(([kind, resource, component], index) => (
          <li key={index}>
            <span class="kind">{claimLabels[kind]}</span> <code>{resource}</code>{' '}
            <span class="note">{component}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function AbsentHosts({
  model,
  hosts,
}: {
  readonly model: Model;
  readonly hosts: readonly number[];
}): JSX.Element {
  return (
    <Section title="Absent" note={`removed from ${counted(hosts.length, 'host')}`}>
      <List
        items={hosts}
        label="Hosts where the service is absent"
        height={37}
        empty=""
        row={(host, tabIndex) => (
          <a
            class="row link"
            href={linkTo('host', model.hostName(host))}
            data-row
            tabIndex={tabIndex}
          >
            {model.hostName(host)}
          </a>
        )}
      />
    </Section>
  );
}

/** Labels for the kinds of owned resources. */
export const claimLabels = { package: 'package', path: 'file', unit: 'unit' } as const;

const kinds: Readonly<Record<PageComponent['kind'], string>> = {
  binary: 'Package',
  config: 'File',
  process: 'Process',
  role: 'Role',
  tasks: 'Tasks',
};

function Components({
  model,
  components,
}: {
  readonly model: Model;
  readonly components: readonly PageComponent[];
}): JSX.Element {
  return (
    <Section title="Components">
      {components.length === 0 && <Empty>No components could be read.</Empty>}
      <div class="cards">
        {components.map((component) => (
          <Component
            key={`${component.kind}.${component.name}`}
            component={component}
            location={model.location(component.location)}
          />
        ))}
      </div>
    </Section>
  );
}

function Component({
  component,
  location,
}: {
  readonly component: PageComponent;
  readonly location: string;
}): JSX.Element {
  return (
    <div class="card">
      <h3>
        <span class="of">{kinds[component.kind]}</span> {component.name}
      </h3>
      <Fields fields={component.fields} />
      <p class="place">{location}</p>
    </div>
  );
}

function Fields({ fields }: { readonly fields: readonly PageField[] }): JSX.Element {
  return (
    <dl class="fields">
      {fields.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <FieldValue value={value} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function FieldValue({ value }: { readonly value: PageField[1] }): JSX.Element {
  if (typeof value !== 'string') return <Fields fields={value} />;
  return value.includes('\n') ? <pre>{value}</pre> : <code>{value}</code>;
}
