/** The variables of one host, each with its source and the values that it overrides. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useChoice, useIsUntouched, useOpenRows } from './address.js';
import { Filter, Tick } from './filter.js';
import { List } from './list.js';
import { isGroup, type Leaf, type Model } from './model.js';
import { counted, Section } from './parts.js';
import { linkTo } from './route.js';
import { UnreadFiles } from './unread-files.js';
import { PathText, ValueRow } from './value-row.js';

interface VariablesProps {
  readonly model: Model;
  readonly host: number;
  readonly name: string;
  /** The variable selected by the URL. */
  readonly path: string | undefined;
}

export function HostVariables({ model, host, name, path }: VariablesProps): JSX.Element {
  const allLeaves = useMemo(() => model.leavesOf(host), [model, host]);
  const leaves = useMemo(() => allLeaves.filter((leaf) => !isGroup(leaf)), [allLeaves]);
  const [overriding] = useChoice('overriding');
  const rows = useOpenRows('open', path);
  const listedLeaves = useMemo(
    () => (overriding === '' ? leaves : leaves.filter((leaf) => leaf.losers.length > 0)),
    [leaves, overriding],
  );
  const isUntouched = useIsUntouched();
  const start = startOf(listedLeaves, path);
  const isMissing = path !== undefined && startOf(allLeaves, path) < 0;
  return (
    <Section title="Variables" note={counted(leaves.length, 'value')}>
      <UnreadFiles files={model.unreadFilesOf(host)} />
      {isMissing && (
        <p class="health fair">
          This host has no value at <code>{path}</code>.
        </p>
      )}
      <Filter
        items={listedLeaves}
        labelOf={labelOf}
        label="Filter by name, value or location"
        noun="value"
        extra={<Tick name="overriding">only values that override others</Tick>}
      >
        {(matches) => (
          <List
            items={matches}
            label={`Variables of ${name}`}
            height={37}
            start={isUntouched && start >= 0 ? start : undefined}
            empty={leaves.length === 0 ? 'This host has no variables.' : 'No value matches.'}
            row={(leaf, tabIndex) => (
              <ValueRow
                leaf={leaf}
                tabIndex={tabIndex}
                isOpen={rows.isOpen(leaf.path)}
                head={<PathText path={leaf.path} />}
                toggle={(isOpen) => {
                  rows.toggle(leaf.path, isOpen);
                }}
              >
                <Carrier name={model.carrierOf(host, leaf.path)} />
                <Links host={name} path={leaf.path} />
              </ValueRow>
            )}
          />
        )}
      </Filter>
    </Section>
  );
}

function Links({ host, path }: { readonly host: string; readonly path: string }): JSX.Element {
  return (
    <p class="links">
      <a href={linkTo('variable', path)}>On all hosts</a>{' '}
      <a href={linkTo('host', host, path)}>Link to this value</a>
    </p>
  );
}

/** The group from which Ansible reads the value, if it is not set on the host. */
function Carrier({ name }: { readonly name: string | undefined }): JSX.Element | null {
  if (name === undefined) return null;
  return (
    <p class="note">
      Ansible reads this value from the group <code>{name}</code>.
    </p>
  );
}

/** The searchable text of a value. */
function labelOf({ path, value, winners }: Leaf): string {
  const origins = winners.map((part) => `${part.name ?? part.kind} ${part.location}`);
  return `${path} = ${value ?? ''} ${origins.join(' ')}`;
}

/** Returns the index of the leaf at `path`, or of the first leaf below it; -1 if there is none. */
function startOf(leaves: readonly Leaf[], path: string | undefined): number {
  const exact = leaves.findIndex((leaf) => leaf.path === path);
  return exact >= 0 || path === undefined
    ? exact
    : leaves.findIndex(
        (leaf) => leaf.path.startsWith(`${path}.`) || leaf.path.startsWith(`${path}[`),
      );
}
