/** The rows of the matrix of services and hosts. Each stands for the hosts that have the same services. */
import type { JSX } from 'preact';
import { HostList } from './host-list.js';
import type { Model } from './model.js';
import { Missing } from './parts.js';
import { linkTo, withChoices } from './route.js';
import { useSoughtHosts } from './row-hosts.js';

export interface Row {
  readonly hosts: readonly number[];
  /** Service index → its state on these hosts: 0 for present, 1 for absent. */
  readonly services: ReadonlyMap<number, 0 | 1>;
}

export function rowsOf(model: Model): readonly Row[] {
  const rows = new Map<string, { hosts: number[]; services: ReadonlyMap<number, 0 | 1> }>();
  for (const [index, { services }] of model.data.kinds.entries()) {
    const key = services.map(([service, state]) => `${service}:${state}`).join();
    const row = rows.get(key) ?? {
      hosts: [],
      services: new Map(services.map(([service, state]) => [service, state])),
    };
    for (const host of model.hostsOfKind()[index] ?? []) row.hosts.push(host);
    rows.set(key, row);
  }
  return [...rows.values()]
    .map((row) => ({ ...row, hosts: row.hosts.sort((a, b) => a - b) }))
    .sort((a, b) => b.hosts.length - a.hosts.length || (a.hosts[0] ?? 0) - (b.hosts[0] ?? 0));
}

/** Those that are present. */
export function serviceNames({ data }: Model, row: Row): readonly string[] {
  return [...row.services].flatMap(([index, state]) =>
    state === 0 ? (data.services[index]?.name ?? '') : [],
  );
}

/** Names the first host of a row that the filter matches, and links to the others. */
export function RowName({ model, row }: { readonly model: Model; readonly row: Row }): JSX.Element {
  const { hosts, words } = useSoughtHosts(model, row.hosts, serviceNames(model, row).join(' '));
  const first = model.hostName(hosts[0] ?? -1);
  return (
    <>
      <a href={linkTo('host', first)} title={first}>
        {first}
      </a>
      {hosts.length > 1 && (
        <a
          class="more"
          href={withChoices(linkTo('matrix', first), {
            q: words.join(' '),
            partial: words.length > 0 ? '1' : '',
          })}
        >
          +{(hosts.length - 1).toLocaleString('en')}
          <span class="hidden"> more hosts</span>
        </a>
      )}
    </>
  );
}

/** The view of the hosts that share a row with the host `name`. */
export function RowHostsView({
  model,
  rows,
  name,
}: {
  readonly model: Model;
  readonly rows: readonly Row[];
  readonly name: string;
}): JSX.Element {
  const host = model.hostNumber(name) ?? -1;
  const row = rows.find(({ hosts }) => hosts.includes(host));
  if (row === undefined) return <Missing name={name} noun="host" list="hosts" />;
  return (
    <>
      <h1 tabIndex={-1}>
        <span class="of">Hosts with the services of</span> {name}
      </h1>
      <HostList model={model} hosts={row.hosts} />
    </>
  );
}
