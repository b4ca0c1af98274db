/** The list of variables, and the view of one variable: which hosts get which value, and why. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useIsUntouched, useOpenRows, type OpenRows } from './address.js';
import { Filter } from './filter.js';
import { List } from './list.js';
import { groupAt, type Leaf, type Model } from './model.js';
import { counted, Empty, Section, Value } from './parts.js';
import { linkTo } from './route.js';
import { HostLinks, useSoughtHosts } from './row-hosts.js';
import { UnreadFiles } from './unread-files.js';
import { PathText, ValueRow } from './value-row.js';
import type { ViewProps } from './view.js';

export function Variables({ model }: ViewProps): JSX.Element {
  const paths = model.paths().variables;
  return (
    <>
      <h1 tabIndex={-1}>Variables</h1>
      <Filter items={paths} labelOf={(path) => path} label="Filter by name" noun="variable">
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
    const mapHosts = outcomes.length === 0 ? model.countMapHosts(path) : 0;
    return {
      hosts: mapHosts > 0 ? mapHosts : countHosts(outcomes.length === 0 ? allOutcomes : outcomes),
      values: new Set(outcomes.map(({ leaf }) => leaf.value)).size,
      common: outcomes[0]?.leaf,
      fallback: mapHosts > 0 ? 'a map' : 'removed',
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
  const [path = '', host] = route.names;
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
  const mapHosts = useMemo(() => model.countMapHosts(path), [model, path]);
  const isGroup = model.paths().groups.includes(path);
  const isMap = outcomes.every(({ leaf }) => leaf.outcome === 'map');
  const valuesTitle = isMap ? 'Maps that replace other values' : 'Values';
  return (
    <>
      <h1 tabIndex={-1}>
        <span class="of">{isGroup ? 'Group' : 'Variable'}</span>{' '}
        <PathText path={isGroup ? groupAt(path) : path} />
      </h1>
      {!isGroup && <UnreadFiles files={model.data.unread?.files ?? []} />}
      {outcomes.length === 0 && nestedPaths.length === 0 && (
        <Empty>
          No host in this report has this variable. <a href={linkTo('variables')}>All variables</a>
        </Empty>
      )}
      {outcomes.length > 0 && (
        <Section
          title={isGroup ? 'Expressions' : valuesTitle}
          note={describeOutcomes(outcomes, mapHosts)}
        >
          <Outcomes
            model={model}
            path={path}
            outcomes={outcomes}
            host={model.hostNumber(host ?? '')}
          />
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

/** Such as "2 values on 9 hosts, not set on 1 host, most common first". */
function describeOutcomes(outcomes: readonly SharedOutcome[], mapHosts: number): string {
  const values = outcomes.filter(({ leaf }) => leaf.outcome === 'value');
  const counts = [
    [counted(new Set(values.map(({ leaf }) => leaf.value)).size, 'value'), countHosts(values)],
    ['a map', mapHosts],
    ['not set', countHosts(outcomes.filter(({ leaf }) => leaf.outcome === 'nothing'))],
  ] as const;
  const phrases = counts
    .filter(([, hosts]) => hosts > 0)
    .map(([subject, hosts]) => `${subject} on ${counted(hosts, 'host')}`);
  return [...phrases, ...(outcomes.length > 1 ? ['most common first'] : [])].join(', ');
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
  readonly owners: readonly string[];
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
      owners: [
        ...new Set(own.flatMap(({ leaf }) => leaf.winners.flatMap((part) => part.name ?? []))),
      ],
    };
  }).sort((a, b) => b.hosts.length - a.hosts.length);
}

interface OutcomesProps {
  readonly model: Model;
  readonly path: string;
  readonly outcomes: readonly SharedOutcome[];
  /** The host whose row the URL selects. */
  readonly host: number | undefined;
}

function Outcomes({ model, path, outcomes, host }: OutcomesProps): JSX.Element {
  const start = useMemo(
    () => outcomes.findIndex(({ places }) => places.has(host ?? -1)),
    [outcomes, host],
  );
  const initial = outcomes[outcomes.length === 1 ? 0 : start];
  const rows = useOpenRows('open', initial && keyOf(model, initial));
  const isUntouched = useIsUntouched();
  return (
    <Filter
      items={outcomes}
      labelOf={(outcome) => `${textOf(outcome)} ${outcome.hosts.map(model.hostName).join(' ')}`}
      namesOf={({ leaf, owners, hosts }) => [
        (leaf.value ?? '').replace(/^"|"$/g, ''),
        ...owners,
        ...hosts.map(model.hostName),
      ]}
      hosts={{ model, of: ({ hosts }) => hosts }}
      label={model.say('Filter by value, tag or host')}
      noun="row"
    >
      {(matches) => (
        <List
          items={matches}
          label={`Values of ${path}`}
          height={37}
          start={isUntouched && start >= 0 ? start : undefined}
          empty="No value matches."
          row={(outcome, tabIndex) => <OutcomeRow {...{ model, path, outcome, rows, tabIndex }} />}
        />
      )}
    </Filter>
  );
}

/** Identifies a row in the address by its first host. */
function keyOf(model: Model, { hosts }: SharedOutcome): string {
  return model.hostName(hosts[0] ?? -1);
}

/** The searchable text of a row, without its hosts. */
function textOf({ leaf, owners }: SharedOutcome): string {
  return `${leaf.value ?? ''} ${owners.join(' ')}`;
}

interface OutcomeRowProps extends Pick<OutcomesProps, 'model' | 'path'> {
  readonly outcome: SharedOutcome;
  readonly rows: OpenRows;
  readonly tabIndex: 0 | -1;
}

function OutcomeRow({ model, path, outcome, rows, tabIndex }: OutcomeRowProps): JSX.Element {
  const { leaf, hosts, isMixed, places, placeCount } = outcome;
  const sought = useSoughtHosts(model, hosts, textOf(outcome)).hosts;
  const key = keyOf(model, outcome);
  return (
    <ValueRow
      leaf={leaf}
      isMixed={isMixed}
      places={placeCount}
      tabIndex={tabIndex}
      isOpen={rows.isOpen(key)}
      toggle={(isOpen) => {
        rows.toggle(key, isOpen);
      }}
      head={
        <>
          {sought.length === 1 ? model.hostName(sought[0] ?? -1) : counted(sought.length, 'host')}
          {sought.length < hosts.length && (
            <span class="note"> and {counted(hosts.length - sought.length, 'other')}</span>
          )}
        </>
      }
    >
      <HostLinks {...{ model, path, hosts, sought }} places={placeCount > 1 ? places : undefined} />
    </ValueRow>
  );
}
