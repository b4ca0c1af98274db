/** The list of hosts and their tags, shared by several views. */
import type { JSX } from 'preact';
import { Filter } from './filter.js';
import { List } from './list.js';
import type { Model } from './model.js';
import { linkTo } from './route.js';
import { PathText } from './value-row.js';

/** Hosts that can be filtered by name and tag. */
export function HostList({
  model,
  hosts,
}: {
  readonly model: Model;
  readonly hosts: readonly number[];
}): JSX.Element {
  const tagNames = (host: number): readonly string[] =>
    (model.kindOf(host)?.tags ?? []).map((tag) => model.data.tags[tag]?.name ?? '');
  return (
    <Filter
      items={hosts}
      labelOf={(host) => [model.hostName(host), ...tagNames(host)].join(' ')}
      namesOf={(host) => [model.hostName(host)]}
      hosts={{ model, of: (host) => [host] }}
      label={model.say('Filter by name or tag')}
      noun="host"
    >
      {(matches) => (
        <List
          items={matches}
          label="Hosts"
          height={37}
          empty={hosts.length === 0 ? 'There are no hosts.' : 'No host matches.'}
          row={(host, tabIndex) => (
            <a
              class="row link"
              href={linkTo('host', model.hostName(host))}
              data-row
              tabIndex={tabIndex}
            >
              <span class="head">
                <PathText path={model.hostName(host)} />
              </span>
              <span class="labels">
                {tagNames(host).map((name) => (
                  <span class="chip plain" key={name}>
                    {name}
                  </span>
                ))}
              </span>
            </a>
          )}
        />
      )}
    </Filter>
  );
}
