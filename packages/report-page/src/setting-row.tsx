/** A value that a tag or the inventory sets, with the number of hosts on which it wins. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useOpenRows } from './address.js';
import type { Leaf, Model, Part, Setting } from './model.js';
import { counted, maxValueLength, ShowAll, Value } from './parts.js';
import { linkTo } from './route.js';
import { PathText } from './value-row.js';

interface SettingProps {
  readonly isDefault?: boolean;
  readonly model: Model;
  readonly setting: Setting;
  /** The tag that sets it; undefined for the inventory itself. */
  readonly tag: string | undefined;
  /** The number of hosts that could get the value. */
  readonly hosts: number;
  readonly tabIndex: 0 | -1;
}

export function SettingRow({
  model,
  setting,
  tag,
  hosts,
  tabIndex,
  isDefault,
}: SettingProps): JSX.Element {
  const { wins, conflicts } = useMemo(() => {
    const isOwn = (part: Part | undefined): boolean =>
      (isDefault ?? model.data.isOrdinary)
        ? part?.location === setting.location
        : part?.kind === (tag === undefined ? 'inventory' : 'tag') && part.name === tag;
    const count = (has: (leaf: Leaf) => boolean): number =>
      model
        .outcomesAt(setting.path)
        .reduce((sum, outcome) => sum + (has(outcome.leaf) ? outcome.hosts.length : 0), 0);
    return {
      wins: count(({ winners, remover }) => [...winners, remover].some(isOwn)),
      conflicts: count(
        ({ isConflict, winners, losers }) =>
          isConflict &&
          [...winners, ...losers.filter(({ reason }) => reason === 'conflict')].some(isOwn),
      ),
    };
  }, [model, setting.path, setting.location, tag, isDefault]);
  const isLong = setting.text.length > maxValueLength;
  return (
    <>
      <a
        class={isLong ? 'row link' : 'row link uncut'}
        href={linkTo('variable', setting.path)}
        data-row
        tabIndex={tabIndex}
      >
        <span class="head">
          <PathText path={setting.path} />
        </span>
        <span class="what">
          <Value text={setting.text} isSecret isUnknown={setting.text.startsWith('(known after')} />
        </span>
        <span class="from">
          <span class="place">{setting.location}</span>
          {conflicts > 0 && <span class="badge bad">conflict on {counted(conflicts, 'host')}</span>}
          {hosts > 0 && conflicts === 0 && (
            <span class={wins < hosts ? 'badge' : 'note'}>{describeWins(wins, hosts)}</span>
          )}
        </span>
      </a>
      {isLong && <WholeSetting setting={setting} />}
    </>
  );
}

/** The view of a variable lacks a value that no host gets, so a long one can be opened here. */
function WholeSetting({
  setting: { path, location, text },
}: Pick<SettingProps, 'setting'>): JSX.Element {
  const complete = useOpenRows('all');
  const key = `${path} ${location}`;
  return (
    <div class="why">
      <ShowAll rows={complete} row={key} all={counted(text.length, 'character')} />
      {complete.isOpen(key) && (
        <pre class="full">
          <Value text={text} isWhole />
        </pre>
      )}
    </div>
  );
}

function describeWins(wins: number, hosts: number): string {
  if (wins === hosts) return 'wins everywhere';
  if (wins === 0) return 'never wins';
  return `wins on ${wins.toLocaleString('en')} of ${hosts.toLocaleString('en')}`;
}
