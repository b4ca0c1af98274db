/** All diagnostics, each with its location and source lines. */
import type { JSX } from 'preact';
import type { PageDiagnostic } from './shape.js';
import { Filter } from './filter.js';
import { List } from './list.js';
import type { Model } from './model.js';
import { Prose } from './parts.js';
import type { ViewProps } from './view.js';

const badges = { error: 'badge bad', warning: 'badge fair', hint: 'badge' } as const;

export function Problems({ model }: ViewProps): JSX.Element {
  const { data } = model;
  const rest = data.errors + data.warnings + (data.hints ?? 0) - data.diagnostics.length;
  return (
    <>
      <h1 tabIndex={-1}>Problems</h1>
      <Filter
        items={data.diagnostics}
        labelOf={(problem) =>
          `${problem.severity} ${problem.code} ${problem.message} ${model.location(problem.location)}`
        }
        namesOf={({ severity, code }) => [severity, code]}
        label="Filter by text, code or file"
        noun="problem"
      >
        {(matches) => (
          <List
            items={matches}
            label="Problems"
            height={150}
            empty={
              data.diagnostics.length === 0
                ? 'No problems: the inventory is valid, without warnings.'
                : 'No problem matches.'
            }
            row={(diagnostic, tabIndex) => (
              <Problem model={model} problem={diagnostic} tabIndex={tabIndex} />
            )}
          />
        )}
      </Filter>
      {rest > 0 && (
        <p class="note">
          … and {rest.toLocaleString('en')} more. Run{' '}
          {data.hints === undefined ? 'validate' : 'lint'} to see them all.
        </p>
      )}
    </>
  );
}

function Problem({
  model,
  problem,
  tabIndex,
}: {
  readonly model: Model;
  readonly problem: PageDiagnostic;
  readonly tabIndex: 0 | -1;
}): JSX.Element {
  const { severity, code, message, help, location, excerpt, related } = problem;
  return (
    <article class={`problem ${severity}`} data-row tabIndex={tabIndex}>
      <p>
        <span class={badges[severity]}>{severity}</span> <Prose text={message} />
      </p>
      <p class="facts">
        <span class="place">{model.location(location)}</span> <span class="code">{code}</span>
      </p>
      {excerpt.length > 0 && (
        <pre class="excerpt">
          {excerpt.map(([line, text, start, width]) => {
            const isPlain = /^[\x20-\x7e…]*$/.test(text);
            return (
              <div key={line}>
                <span class="line">{line}</span>{' '}
                {isPlain ? (
                  <>
                    {text.slice(0, start)}
                    <mark>{text.slice(start, start + width)}</mark>
                    {text.slice(start + width)}
                  </>
                ) : (
                  text
                )}
              </div>
            );
          })}
        </pre>
      )}
      {related.map(([relatedMessage, relatedLocation], index) => (
        <p key={index} class="facts">
          <span class="place">{model.location(relatedLocation)}</span>{' '}
          <Prose text={relatedMessage} />
        </p>
      ))}
      {help !== undefined && (
        <p class="help">
          <Prose text={help} />
        </p>
      )}
    </article>
  );
}
