/** The services that own each package, file and unit. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useChoice } from './address.js';
import { Filter } from './filter.js';
import { List } from './list.js';
import { compareTexts, type Model } from './model.js';
import { counted } from './parts.js';
import { linkTo } from './route.js';
import type { PageClaim } from './shape.js';
import { PathText } from './value-row.js';
import { claimLabels } from './view-services.js';
import type { ViewProps } from './view.js';

const kinds = [
  ['', 'all'],
  ['package', 'packages'],
  ['path', 'files'],
  ['unit', 'units'],
] as const;

interface Owned {
  readonly kind: PageClaim[0];
  readonly resource: string;
  readonly service: string;
  readonly component: string;
  readonly location: string;
  /** How many hosts have the service. */
  readonly hosts: number;
}

export function Owners({ model }: ViewProps): JSX.Element {
  const rows = useMemo(() => ownedIn(model), [model]);
  const [kind, setKind] = useChoice('kind');
  const selected = useMemo(
    () => (kind === '' ? rows : rows.filter((owned) => owned.kind === kind)),
    [rows, kind],
  );
  return (
    <>
      <h1 tabIndex={-1}>Ownership</h1>
      <p class="facts">
        Packages, files and systemd units, each with the one service that manages it on a host.
      </p>
      <Filter
        items={selected}
        labelOf={(owned) =>
          `${claimLabels[owned.kind]} ${owned.resource} ${owned.service} ${owned.component}`
        }
        namesOf={({ resource, service }) => [resource, service]}
        label="Filter by package, file, unit or service"
        noun="resource"
        extra={<KindChoice selected={kind} choose={setKind} />}
      >
        {(matches) => (
          <List
            items={matches}
            label="Owned resources"
            height={37}
            empty={rows.length === 0 ? 'No service owns anything.' : 'Nothing matches.'}
            row={(owned, tabIndex) => <OwnedRow owned={owned} tabIndex={tabIndex} />}
          />
        )}
      </Filter>
    </>
  );
}

function ownedIn(model: Model): readonly Owned[] {
  return model.data.services
    .flatMap((service, number) => {
      const hosts = model.hostsOfService(number, 0).length;
      return service.claims.map(([kind, resource, component, location]) => ({
        kind,
        resource,
        component,
        location: model.location(location),
        service: service.name,
        hosts,
      }));
    })
    .sort((a, b) => compareTexts(a.resource, b.resource));
}

function KindChoice({
  selected,
  choose,
}: {
  readonly selected: string;
  readonly choose: (kind: string) => void;
}): JSX.Element {
  return (
    <fieldset class="choices">
      <legend class="hidden">Kind</legend>
      {kinds.map(([kind, title]) => (
        <label key={kind}>
          <input
            type="radio"
            name="kind"
            checked={selected === kind}
            onChange={() => {
              choose(kind);
            }}
          />{' '}
          {title}
        </label>
      ))}
    </fieldset>
  );
}

function OwnedRow({
  owned,
  tabIndex,
}: {
  readonly owned: Owned;
  readonly tabIndex: 0 | -1;
}): JSX.Element {
  return (
    <a class="row link owned" href={linkTo('service', owned.service)} data-row tabIndex={tabIndex}>
      <span class="head">
        <span class="kind">{claimLabels[owned.kind]}</span>
        <PathText path={owned.resource} />
      </span>
      <span class="what">
        {owned.service} <span class="note">{owned.component}</span>
      </span>
      <span class="from">
        <span class="place">{owned.location}</span> {counted(owned.hosts, 'host')}
      </span>
    </a>
  );
}
