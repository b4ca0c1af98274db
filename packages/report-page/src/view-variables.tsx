/** The list of variables, and the view of one variable: which hosts get which value, and why. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { Filter, queryProps } from './filter.js';
import { List } from './list.js';
import { groupAt, type Leaf, type Model } from './model.js';
import { useOpenRows } from './open-rows.js';
import { counted, Empty, Section, SourceLocation, Value } from './parts.js';
import { linkTo } from './route.js';
import { PathText, ValueRow } from './value-row.js';
import type { ViewProps } from './view.js';

export function Variables({ model, route }: ViewProps): JSX.Element {
  const paths = model.paths().variables;
  return (
    <>
      <h1 tabIndex={-1}>Variables</h1>
      <Filter
        items={paths}
        labelOf={(path) => path}
        {...queryProps(route)}
        label="Filter by name"
        noun="variable"
      >
        {(matches) => (
          <List
            items={matches}
            label="Variables"
            height={37}
            empty={paths.length === 0 ? 'There are no variables.' : 'No variable matches.'}
            row={(path, tabIndex) => <VariableRow model={model} path={path} tabIndex={tabIndex} />}
          />
        )}
      </Filter>
    </>
  );
}

function VariableRow({
  model,
  path,
  tabIndex,
}: {
  readonly model: Model;
  readonly path: string;
  readonly tabIndex: 0 | -1;
}): JSX.Element {
  const { hosts, values, common, fallback } = useMemo(() => {
    const allOutcomes = model.outcomesAt(path);
    const outcomes = allOutcomes.filter(({ leaf }) => leaf.outcome === 'value');
    return {
      hosts: countHosts(outcomes.length === 0 ? allOutcomes : outcomes),
      values: new Set(outcomes.map(({ leaf }) => leaf.value)).size,
      common: outcomes[0]?.leaf,
      fallback: allOutcomes.some(({ leaf }) => leaf.outcome === 'map')
        ? 'a map that replaces another value'
        : 'removed',
    };
  }, [model, path]);
  return (
    <a class="row link" href={linkTo('variable', path)} data-row tabIndex={tabIndex}>
      <span class="head">
        <PathText path={path} />
      </span>
      <span class="what">
        {values === 1 && common !== undefined ? (
          <Value
            text={common.value ?? ''}
            isSecret={common.isSecret}
            isUnknown={common.isUnknown}
          />
        ) : (
          <span class="note">{values === 0 ? fallback : counted(values, 'different value')}</span>
        )}
      </span>
      <span class="from">{counted(hosts, 'host')}</span>
    </a>
  );
}

function countHosts(outcomes: readonly { readonly hosts: readonly number[] }[]): number {
  return outcomes.reduce((sum, outcome) => sum + outcome.hosts.length, 0);
}

export function VariableView({ model, route }: ViewProps): JSX.Element {
  const [path = ''] = route.names;
  const outcomes = useMemo(() => grouped(model.outcomesAt(path)), [model, path]);
  const nestedPaths = useMemo(
    () =>
      model
        .paths()
        .variables.filter(
          (variable) => variable.startsWith(`${path}.`) || variable.startsWith(`${path}[`),
        ),
    [model, path],
  );
  const hosts = countHosts(outcomes.filter(({ leaf }) => leaf.outcome !== 'nothing'));
  const isGroup = model.paths().groups.includes(path);
  const isMap = outcomes.every(({ leaf }) => leaf.outcome === 'map');
  const valuesTitle = isMap ? 'Maps that replace other values' : 'Values';
  return (
    <>
      <h1 tabIndex={-1}>
        <span class="of">{isGroup ? 'Group' : 'Variable'}</span>{' '}
        <PathText path={isGroup ? groupAt(path) : path} />
      </h1>
      {outcomes.length === 0 && nestedPaths.length === 0 && (
        <Empty>
          No host in this report has this variable. <a href={linkTo('variables')}>All variables</a>
        </Empty>
      )}
      {outcomes.length > 0 && (
        <Section
          title={isGroup ? 'Expressions' : valuesTitle}
          note={`${counted(new Set(outcomes.map(({ leaf }) => leaf.value)).size, 'value')} on ${counted(hosts, 'host')}, most common first`}
        >
          <Outcomes model={model} path={path} outcomes={outcomes} {...queryProps(route)} />
        </Section>
      )}
      {nestedPaths.length > 0 && (
        <Section title="Nested variables" note={counted(nestedPaths.length, 'variable')}>
          <List
            items={nestedPaths}
            label={`Variables below ${path}`}
            height={37}
            empty=""
            row={(variablePath, tabIndex) => (
              <VariableRow model={model} path={variablePath} tabIndex={tabIndex} />
            )}
          />
        </Section>
      )}
    </>
  );
}

/** Hosts that get the same value. Hidden values may differ, so those also need the same source. */
interface SharedOutcome {
  readonly leaf: Leaf;
  readonly hosts: readonly number[];
  /** Whether the overridden values differ between these hosts. */
  readonly isMixed: boolean;
  /** Where each host gets the value. */
  readonly places: ReadonlyMap<number, string>;
  readonly placeCount: number;
  /** The tags and groups that give it. */
  readonly owners: string;
}

function grouped(outcomes: ReturnType<Model['outcomesAt']>): readonly SharedOutcome[] {
  const placeOf = ({ winners }: Leaf): string => winners.map((part) => part.location).join(' ');
  const groups = new Map<string, [(typeof outcomes)[number], ...typeof outcomes]>();
  for (const outcome of outcomes) {
    const { leaf } = outcome;
    const isShown = leaf.outcome === 'value' && !leaf.isSecret && !leaf.isUnknown;
    const key = leaf.isConflict
      ? String(leaf.number)
      : `${leaf.outcome} ${isShown ? '' : placeOf(leaf)} ${leaf.value ?? ''}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [outcome]);
    else group.push(outcome);
  }
  return Array.from(groups.values(), (own): SharedOutcome => {
    const places = new Map(
      own.flatMap(({ leaf, hosts }) => {
        const place = placeOf(leaf);
        return hosts.map((host) => [host, place] as const);
      }),
    );
    return {
      leaf: { ...own[0].leaf, isEvaluated: own.every(({ leaf }) => leaf.isEvaluated) },
      hosts: [...places.keys()],
      isMixed: own.length > 1,
      places,
      placeCount: new Set(places.values()).size,
      owners: own.flatMap(({ leaf }) => leaf.winners.map((part) => part.name ?? '')).join(' '),
    };
  }).sort((a, b) => b.hosts.length - a.hosts.length);
}

interface OutcomesProps {
  readonly model: Model;
  readonly path: string;
  readonly outcomes: readonly SharedOutcome[];
  readonly query: string;
  readonly setQuery: (query: string) => void;
}

/** The maximum number of hosts shown for a value. */
const maxHosts = 200;

function Outcomes({ model, path, outcomes, query, setQuery }: OutcomesProps): JSX.Element {
  const rows = useOpenRows(outcomes.length === 1 ? [outcomes[0]?.leaf.number ?? 0] : []);
  const nameOf = (host: number | undefined): string => model.hostName(host ?? -1);
  return (
    <Filter
      items={outcomes}
      labelOf={({ leaf, hosts, owners }) =>
        `${(leaf.value ?? '').slice(0, 300)} ${owners} ${hosts.map(nameOf).join(' ')}`
      }
      query={query}
      setQuery={setQuery}
      label={model.say('Filter by value, tag or host')}
      noun="row"
    >
      {(matches) => (
        <List
          items={matches}
          label={`Values of ${path}`}
          height={37}
          empty="No value matches."
          row={({ leaf, hosts, isMixed, places, placeCount }, tabIndex) => (
            <ValueRow
              leaf={leaf}
              isMixed={isMixed}
              places={placeCount}
              tabIndex={tabIndex}
              isOpen={rows.isOpen(leaf.number)}
              toggle={(isOpen) => {
                rows.toggle(leaf.number, isOpen);
              }}
              head={hosts.length === 1 ? nameOf(hosts[0]) : counted(hosts.length, 'host')}
            >
              <ul class={placeCount > 1 ? 'names placed' : 'names'}>
                {hosts.slice(0, maxHosts).map((host) => (
                  <li key={host}>
                    <a href={linkTo('host', nameOf(host), path)}>{nameOf(host)}</a>{' '}
                    {placeCount > 1 && <SourceLocation location={places.get(host) ?? ''} />}
                  </li>
                ))}
                {hosts.length > maxHosts && (
                  <li class="note">… and {(hosts.length - maxHosts).toLocaleString('en')} more</li>
                )}
              </ul>
            </ValueRow>
          )}
        />
      )}
    </Filter>
  );
}
