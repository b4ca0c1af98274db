/** The list of all hosts, and the list of hosts with a particular combination of tags. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { HostList } from './host-list.js';
import { Section, TagChip } from './parts.js';
import type { ViewProps } from './view.js';

export function Hosts({ model }: ViewProps): JSX.Element {
  const allHosts = useMemo(() => [...model.data.hosts.keys()], [model]);
  return (
    <>
      <h1 tabIndex={-1}>Hosts</h1>
      <HostList model={model} hosts={allHosts} />
      <DisabledHosts model={model} />
    </>
  );
}

export function DisabledHosts({ model }: Pick<ViewProps, 'model'>): JSX.Element | null {
  const { disabled } = model.data;
  if (disabled === undefined) return null;
  return (
    <Section title="Disabled hosts" note="Ansible does not get them">
      <ul class="plain">
        {disabled.map(([name, reason, location]) => (
          <li key={name}>
            <strong>{name}</strong> {reason} <span class="place">{model.location(location)}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** The hosts that list exactly these tags. */
export function KindView({ model, route }: ViewProps): JSX.Element {
  const key = [...route.names].sort().join(' ');
  const hosts = useMemo(
    () =>
      model.data.kinds.flatMap(({ listed }, index) =>
        listed
          .map((tag) => model.data.tags[tag]?.name ?? '')
          .sort()
          .join(' ') === key
          ? (model.hostsOfKind()[index] ?? [])
          : [],
      ),
    [model, key],
  );
  return (
    <>
      <h1 tabIndex={-1}>
        {route.names.length === 0 ? (
          model.say('Hosts without tags')
        ) : (
          <>
            <span class="of">Hosts that list</span> {route.names.join(', ')}
          </>
        )}
      </h1>
      {route.names.length > 0 && (
        <div class="chips spaced">
          {route.names.map((name) => (
            <TagChip key={name} name={name} />
          ))}
        </div>
      )}
      <HostList model={model} hosts={hosts} />
    </>
  );
}
