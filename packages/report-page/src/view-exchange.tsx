/** The inventory's upstreams and exports, and how up to date their states are. */
import type { JSX } from 'preact';
import type { PageExport, PageState, PageUpstream, PageValue } from './shape.js';
import { Ago, Empty, Section, Value } from './parts.js';
import type { ViewProps } from './view.js';

export function Exchange({ model }: ViewProps): JSX.Element {
  const { data, location } = model;
  return (
    <>
      <h1 tabIndex={-1}>Upstreams & exports</h1>
      <Section title="Upstreams" note="inventories whose values this one uses">
        {data.upstreams.length === 0 && (
          <Empty>This inventory uses no values from other inventories.</Empty>
        )}
        {data.upstreams.map((source) => (
          <Upstream key={source.name} upstream={source} location={location(source.location)} />
        ))}
      </Section>
      <Section title="Exports" note="values that other inventories can use">
        {data.exports.length === 0 && <Empty>This inventory exports nothing.</Empty>}
        {data.state !== null && (
          <p class="facts">
            <StateLine state={data.state} />
            {data.state.kind === 'present' && data.state.isOutdated === true && (
              <>
                {' '}
                <span class="badge fair">declared values have changed since the last apply</span>
              </>
            )}
          </p>
        )}
        {data.exports.length > 0 && (
          <Values values={data.exports} locationOf={(exported) => location(exported.location)} />
        )}
      </Section>
    </>
  );
}

function Upstream({
  upstream,
  location,
}: {
  readonly upstream: PageUpstream;
  readonly location: string;
}): JSX.Element {
  return (
    <div class="card wide">
      <h3>
        {upstream.name} <span class="note">{upstream.source}</span>
      </h3>
      <p class="facts">
        <StateLine state={upstream.state} /> <span class="place">{location}</span>
      </p>
      {upstream.waits.length > 0 && (
        <p>
          Known after apply:{' '}
          {upstream.waits.map((reference, index) => (
            <>
              {index > 0 && ', '}
              <code>{reference}</code>
            </>
          ))}
        </p>
      )}
      {upstream.exports.length > 0 && <Values values={upstream.exports} />}
    </div>
  );
}

function Values<T extends PageValue>({
  values,
  locationOf,
}: {
  readonly values: readonly T[];
  readonly locationOf?: (value: T) => string;
}): JSX.Element {
  return (
    <ul class="rows">
      {values.map((exportedValue) => (
        <li key={exportedValue.name}>
          <div class="row still">
            <span class="head">
              {exportedValue.name} <span class="note">{exportedValue.type}</span>
            </span>
            <span class="what">
              {exportedValue.value === null ? (
                <span class="badge unknown">known after apply</span>
              ) : (
                <Value
                  text={exportedValue.value}
                  isSecret={exportedValue.sensitive || exportedValue.value.startsWith('<')}
                  isWhole
                />
              )}
            </span>
            <span class="from">
              {locationOf !== undefined && <span class="place">{locationOf(exportedValue)}</span>}{' '}
              <Applied value={exportedValue} />
            </span>
          </div>
        </li>
      ))}
    </ul>
  );
}

function Applied({ value }: { readonly value: PageValue | PageExport }): JSX.Element | null {
  if (!('applied' in value)) return null;
  return value.applied === null ? (
    <span class="badge fair">not applied yet</span>
  ) : (
    <span>
      applied: <Value text={value.applied ?? ''} isSecret={value.sensitive} isWhole />
    </span>
  );
}

/** Describes how up to date a state is. */
export function StateLine({ state }: { readonly state: PageState }): JSX.Element {
  switch (state.kind) {
    case 'unneeded':
      return <>no state needed: all values used from it are declared</>;
    case 'absent':
      return (
        <>
          <span class="badge fair">never applied</span> <span class="place">{state.location}</span>
        </>
      );
    case 'broken':
      return (
        <>
          <span class="badge bad">cannot be read</span> {state.message}{' '}
          <span class="place">{state.location}</span>
        </>
      );
    case 'present':
      return (
        <>
          {state.time === null ? (
            'applied'
          ) : (
            <>
              applied <Ago time={state.time} />
            </>
          )}
          , serial {state.serial}, by {state.tool} <span class="place">{state.location}</span>
        </>
      );
  }
}
