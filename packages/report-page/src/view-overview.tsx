/** The overview for newcomers: what the fleet consists of, and whether the inventory is valid. */
import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useOpenRows } from './address.js';
import type { Model } from './model.js';
import { Bar, counted, Empty, Section, ShowAll, TagChip } from './parts.js';
import { linkTo } from './route.js';
import type { PageKind } from './shape.js';
import { StateLine } from './view-exchange.js';
import { DisabledHosts } from './view-hosts.js';
import type { ViewProps } from './view.js';

const maxRows = 15;

export function Overview({ model }: ViewProps): JSX.Element {
  const { data } = model;
  return (
    <>
      <h1 tabIndex={-1}>{data.name}</h1>
      {data.hints === undefined ? <Health model={model} /> : <Findings model={model} />}
      <ul class="tiles" aria-label="Contents">
        <Tile link={linkTo('hosts')} count={data.hosts.length} noun="host" />
        <Tile link={linkTo('tags')} count={data.tags.length} noun={model.say('tag')} />
        <Tile link={linkTo('variables')} count={model.paths().variables.length} noun="variable" />
        {!data.isOrdinary && (
          <Tile link={linkTo('services')} count={data.services.length} noun="service" />
        )}
        {data.upstreams.length > 0 && (
          <Tile link={linkTo('exchange')} count={data.upstreams.length} noun="upstream" />
        )}
        {data.exports.length > 0 && (
          <Tile link={linkTo('exchange')} count={data.exports.length} noun="export" />
        )}
      </ul>
      <div class="columns">
        <Tags model={model} />
        <Services model={model} />
        <Kinds model={model} />
        <DisabledHosts model={model} />
        {data.upstreams.length > 0 && (
          <Section title="Upstreams">
            <ul class="plain">
              {data.upstreams.map((upstream) => (
                <li key={upstream.name}>
                  <a href={linkTo('exchange')}>{upstream.name}</a>:{' '}
                  <StateLine state={upstream.state} />
                </li>
              ))}
            </ul>
          </Section>
        )}
        {data.secretSources.length > 0 && (
          <Section title="Secret sources" note="declared only; inventory-script never reads them">
            <ul class="plain">
              {data.secretSources.map((source) => (
                <li key={source.name}>
                  <strong>{source.name}</strong>{' '}
                  <span class="place">{model.location(source.location)}</span>
                </li>
              ))}
            </ul>
          </Section>
        )}
      </div>
    </>
  );
}

function Health({ model: { data } }: Pick<ViewProps, 'model'>): JSX.Element {
  const { errors, warnings } = data;
  if (errors > 0) {
    return (
      <p class="health bad">
        <strong>Not valid: {counted(errors, 'error')}</strong>
        {warnings > 0 && `, ${counted(warnings, 'warning')}`}. Ansible gets no hosts from it, and
        this report shows only what could be resolved.{' '}
        <a href={linkTo('problems')}>Show the problems</a>
      </p>
    );
  }
  if (warnings > 0)
    return (
      <p class="health fair">
        <strong>Valid</strong>, with <a href={linkTo('problems')}>{counted(warnings, 'warning')}</a>
        .
      </p>
    );
  return (
    <p class="health good">
      <strong>Valid</strong>, without errors or warnings.
    </p>
  );
}

function Findings({ model: { data } }: Pick<ViewProps, 'model'>): JSX.Element {
  const counts = { error: data.errors, warning: data.warnings, hint: data.hints ?? 0 };
  const phrases = Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([severity, count]) => counted(count, severity));
  const health = data.warnings > 0 ? 'fair' : 'good';
  return (
    <p class={`health ${data.errors > 0 ? 'bad' : health}`}>
      Ansible can read this inventory, and <code>lint</code> reports{' '}
      {phrases.length === 0 ? 'no findings' : <a href={linkTo('problems')}>{phrases.join(', ')}</a>}
      .
    </p>
  );
}

function Tile({
  link,
  count,
  noun,
}: {
  readonly link: string;
  readonly count: number;
  readonly noun: string;
}): JSX.Element {
  return (
    <li>
      <a href={link}>
        <strong>{count.toLocaleString('en')}</strong> {noun}
        {count === 1 ? '' : 's'}
      </a>
    </li>
  );
}

function Tags({ model }: Pick<ViewProps, 'model'>): JSX.Element {
  const { data } = model;
  const rows = useMemo(
    () =>
      data.tags
        .map((tag, index) => ({ tag, hosts: model.hostsOfTag(index).length }))
        .sort((a, b) => b.hosts - a.hosts),
    [data],
  );
  const untagged = useMemo(
    () =>
      data.kinds.reduce(
        (sum, kind, position) =>
          sum + (kind.tags.length === 0 ? (model.hostsOfKind()[position]?.length ?? 0) : 0),
        0,
      ),
    [data],
  );
  return (
    <Section title={model.say('Tags')} note="by number of hosts">
      {rows.length === 0 && <Empty>{model.say('There are no tags.')}</Empty>}
      <Shares of={model.say('Tag')}>
        {rows.slice(0, maxRows).map(({ tag, hosts }) => (
          <tr key={tag.name}>
            <th scope="row">
              <a href={linkTo('tag', tag.name)}>{tag.name}</a>
              {tag.description !== undefined && <span class="about">{tag.description}</span>}
            </th>
            <ShareCells count={hosts} total={data.hosts.length} />
          </tr>
        ))}
      </Shares>
      {rows.length > maxRows && (
        <p>
          <a href={linkTo('tags')}>
            All {rows.length} {model.say('tags')}
          </a>
        </p>
      )}
      {untagged > 0 && (
        <p class="note">
          {counted(untagged, 'host')} {untagged === 1 ? 'has' : 'have'} {model.say('no tags.')}
        </p>
      )}
    </Section>
  );
}

/** A table of host counts. Each row has a name, a count and a bar. */
function Shares({
  of,
  children,
}: {
  readonly of: string;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <table class="shares">
      <colgroup>
        {['', 'count', 'share'].map((name) => (
          <col key={name} class={name} />
        ))}
      </colgroup>
      <thead class="hidden">
        <tr>
          <th>{of}</th>
          <th>Hosts</th>
          <th>Share</th>
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}

function Kinds({ model }: Pick<ViewProps, 'model'>): JSX.Element | null {
  const { data } = model;
  const rows = useMemo(
    () =>
      data.kinds
        .map((kind, index) => ({ index, kind, hosts: model.hostsOfKind()[index] ?? [] }))
        .sort((a, b) => b.hosts.length - a.hosts.length),
    [data],
  );
  const complete = useOpenRows('all');
  if (rows.length === 0) return null;
  if (rows.length > maxRows && (rows[0]?.hosts.length ?? 0) < 4) {
    return (
      <Section title="Kinds of hosts">
        <p class="note">
          Almost every host has its own combination of {model.say('tags')}: there are{' '}
          {counted(rows.length, 'combination')}.
        </p>
      </Section>
    );
  }
  const topRows = complete.isOpen('kinds') ? rows : rows.slice(0, maxRows);
  return (
    <Section
      title="Kinds of hosts"
      note={model.say(`${counted(rows.length, 'combination')} of tags`)}
    >
      <Shares of={model.say('Tags')}>
        {topRows.map(({ index, kind, hosts }) => (
          <KindRow key={index} model={model} kind={kind} hosts={hosts} />
        ))}
      </Shares>
      {rows.length > maxRows && (
        <ShowAll rows={complete} row="kinds" all={counted(rows.length, 'combination')} />
      )}
    </Section>
  );
}

function KindRow({
  model,
  kind,
  hosts,
}: {
  readonly model: Model;
  readonly kind: PageKind;
  readonly hosts: readonly number[];
}): JSX.Element {
  const { data } = model;
  const names = kind.listed.map((tag) => data.tags[tag]?.name ?? '');
  const first = model.hostName(hosts[0] ?? 0);
  return (
    <tr>
      <th scope="row" class="chips">
        {names.length === 0 ? (
          <span class="note">{model.say('no tags')}</span>
        ) : (
          names.map((name) => <TagChip key={name} name={name} />)
        )}
      </th>
      <td class="count">
        {hosts.length === 1 ? (
          <a href={linkTo('host', first)} title={first}>
            1 host<span class="hidden">: {first}</span>
          </a>
        ) : (
          <a href={linkTo('kind', ...names)}>{counted(hosts.length, 'host')}</a>
        )}
      </td>
      <td class="share">
        <Bar share={hosts.length / Math.max(1, data.hosts.length)} />
      </td>
    </tr>
  );
}

function Services({ model }: Pick<ViewProps, 'model'>): JSX.Element | null {
  const { data } = model;
  const rows = useMemo(
    () =>
      data.services
        .map((service, index) => ({
          service,
          hosts: model.hostsOfService(index, 0).length,
          absent: model.hostsOfService(index, 1).length,
        }))
        .sort((a, b) => b.hosts - a.hosts),
    [data],
  );
  if (rows.length === 0) return null;
  return (
    <Section title="Services" note="by number of hosts">
      <Shares of="Service">
        {rows.slice(0, maxRows).map(({ service, hosts, absent }) => (
          <tr key={service.name}>
            <th scope="row">
              <a href={linkTo('service', service.name)}>{service.name}</a>
              {absent > 0 && <span class="about">absent on {counted(absent, 'host')}</span>}
              {hosts + absent === 0 && <span class="about">on no host</span>}
            </th>
            <ShareCells count={hosts} total={data.hosts.length} />
          </tr>
        ))}
      </Shares>
      {rows.length > maxRows && (
        <p>
          <a href={linkTo('services')}>All {rows.length} services</a>
        </p>
      )}
    </Section>
  );
}

/** Shows a number of hosts, and a bar for their share of all hosts. */
function ShareCells({ count, total }: Readonly<Record<'count' | 'total', number>>): JSX.Element {
  return (
    <>
      <td class="count">{count.toLocaleString('en')}</td>
      <td class="share">
        <Bar share={count / Math.max(1, total)} />
      </td>
    </>
  );
}
