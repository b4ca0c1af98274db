/** A value as an expandable row: the value, its source, and the values that it overrides. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { Printing } from './list.js';
import type { Leaf, Part, Reason } from './model.js';
import { Layer, SourceLocation, Value } from './parts.js';

interface RowProps {
  readonly leaf: Leaf;
  readonly tabIndex: 0 | -1;
  /** Whether the row combines hosts whose overridden values differ. */
  readonly isMixed?: boolean;
  /** In how many places these hosts get the value. Only a single one is explained. */
  readonly places?: number;
  readonly isOpen: boolean;
  readonly toggle: (isOpen: boolean) => void;
  /** The start of the row: a path, or the hosts that have the value. */
  readonly head: ComponentChildren;
  /** Content after the explanation. */
  readonly children?: ComponentChildren;
}

export function ValueRow({
  leaf,
  tabIndex,
  isMixed = false,
  places = 1,
  isOpen,
  toggle,
  head,
  children,
}: RowProps): JSX.Element {
  const isPrinting = useContext(Printing);
  const [source] = leaf.remover === undefined ? leaf.winners.slice(-1) : [leaf.remover];
  const shown = { ...leaf, ...(isMixed && { losers: [] }), ...(places > 1 && { winners: [] }) };
  return (
    <details
      class={leaf.isConflict ? 'row conflict' : 'row'}
      open={isOpen || (isPrinting && leaf.losers.length > 0)}
      onToggle={(event) => {
        if (!isPrinting) toggle(event.currentTarget.open);
      }}
    >
      <summary data-row tabIndex={tabIndex}>
        <span class="head">{head}</span>
        <span class="what">
          <Outcome leaf={leaf} />
        </span>
        <span class="from">
          {places > 1 && `set in ${places.toLocaleString('en')} places`}
          {source !== undefined && places === 1 && (
            <>
              <Layer part={source} /> <SourceLocation location={source.location} />
            </>
          )}
          <Badges leaf={shown} />
        </span>
      </summary>
      {(isOpen || isPrinting) && (
        <div class="why">
          <Explanation leaf={shown} />
          {isMixed && places === 1 && (
            <p class="note">The overridden values differ between hosts.</p>
          )}
          {children}
        </div>
      )}
    </details>
  );
}

function Badges({ leaf }: { readonly leaf: Leaf }): JSX.Element {
  return (
    <>
      {leaf.isEvaluated && <span class="badge">template</span>}
      {leaf.isUnevaluated && <span class="badge">not evaluated</span>}
      {leaf.isConflict && <span class="badge bad">conflict</span>}
      {leaf.winners.length > 1 && <span class="badge">{leaf.winners.length} merged</span>}
      {leaf.losers.length > 0 && !leaf.isConflict && (
        <span class="badge">overrides {leaf.losers.length}</span>
      )}
    </>
  );
}

function Outcome({ leaf }: { readonly leaf: Leaf }): JSX.Element {
  if (leaf.outcome === 'nothing') return <span class="note">is not set</span>;
  if (leaf.outcome === 'map') return <span class="note">a map with the values below</span>;
  return <Value text={leaf.value ?? ''} isSecret={leaf.isSecret} isUnknown={leaf.isUnknown} />;
}

/**
 * Explains a value: shows it in full, then the contributing and overridden parts, highest
 * precedence first.
 */
function Explanation({ leaf }: { readonly leaf: Leaf }): JSX.Element {
  const { winners, remover, losers } = leaf;
  const isWhole = leaf.value !== undefined && (leaf.value.length > 60 || winners.length > 1);
  return (
    <>
      {isWhole && (
        <pre class="full">
          <Value text={leaf.value} isSecret={leaf.isSecret} isUnknown={leaf.isUnknown} isWhole />
        </pre>
      )}
      <ol class="parts">
        {remover !== undefined && <PartLine verdict="wins" part={remover} isSecret={false} />}
        {[...winners].reverse().map((winner) => (
          <PartLine
            key={winner.location}
            verdict={verdictOf(winner, leaf)}
            part={winner}
            isSecret={leaf.isSecret}
            isUnknown={leaf.isUnknown}
            isAbove={isWhole && winners.length === 1 && !leaf.isEvaluated}
          />
        ))}
        {[...losers].reverse().map((loser, index) => (
          <PartLine key={index} verdict={loser.reason} part={loser} isSecret />
        ))}
      </ol>
      {leaf.isEvaluated && (
        <p class="note">The template was evaluated with the values of the inventory.</p>
      )}
      {leaf.isUnevaluated && (
        <p class="note">
          The result of the template is not known here. <code>explain</code> tells more.
        </p>
      )}
    </>
  );
}

/** The outcome of a part. */
type Verdict = 'wins' | 'adds' | Reason;

/** If two tags of the same order contradict each other, neither wins, although one of them was merged first. */
function verdictOf({ kind, order }: Part, { winners, losers }: Leaf): Verdict {
  const isConflict = losers.some((loser) => loser.reason === 'conflict' && loser.order === order);
  if (kind === 'tag' && isConflict) return 'conflict';
  return winners.length > 1 ? 'adds' : 'wins';
}

const verdictLabels: Readonly<Record<Verdict, string>> = {
  wins: 'wins',
  adds: 'adds',
  replaced: 'replaced',
  identical: 'same value',
  unset: 'removed',
  conflict: 'conflict',
};

interface PartProps {
  readonly verdict: Verdict;
  readonly part: Part;
  readonly isSecret: boolean;
  readonly isUnknown?: boolean;
  /** Whether the whole value is already shown above. */
  readonly isAbove?: boolean;
}

function PartLine({
  verdict,
  part,
  isSecret,
  isUnknown = false,
  isAbove = false,
}: PartProps): JSX.Element {
  return (
    <li class={verdict}>
      <span class="verdict">{verdictLabels[verdict]}</span>
      <span class="what">
        {isAbove ? (
          <span class="note">the value above</span>
        ) : (
          <Value
            text={part.text}
            isSecret={isSecret}
            isUnknown={isUnknown || part.text.startsWith('(known after')}
            isWhole
          />
        )}
      </span>
      <span class="from">
        <Layer part={part} isLink /> <SourceLocation location={part.location} />
        {part.origins.map((origin) => (
          <span key={origin} class="origin note">
            {origin.trim()}
          </span>
        ))}
      </span>
    </li>
  );
}

/** A path that can wrap after its dots. */
export function PathText({ path }: { readonly path: string }): JSX.Element {
  const pieces = path.split(/(?<=[._\][/-])/);
  return (
    <span class="path">
      {pieces.map((piece, index) => (index === 0 ? piece : [<wbr />, piece]))}
    </span>
  );
}
