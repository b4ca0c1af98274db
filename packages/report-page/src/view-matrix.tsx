/**
 * The matrix of services and hosts. Hosts with the same services share a row. Only the visible part of a large matrix is
 * rendered.
 */
import type { JSX, RefObject } from 'preact';
import { useContext, useMemo, useRef } from 'preact/hooks';
import { usePlace } from './address.js';
import { Filter } from './filter.js';
import { Printing } from './list.js';
import type { Model } from './model.js';
import { RowHostsView, RowName, rowsOf, serviceNames, type Row } from './matrix-rows.js';
import { counted, Empty } from './parts.js';
import { linkTo } from './route.js';
import type { PageService } from './shape.js';
import { useElementRows } from './virtual.js';
import type { ViewProps } from './view.js';

const [rowHeight, columnWidth] = [30, 34];
const maxPrintedRows = 1000;

export function Matrix({ model, route }: ViewProps): JSX.Element {
  const rows = useMemo(() => rowsOf(model), [model]);
  const { services } = model.data;
  const [host] = route.names;
  if (host !== undefined) return <RowHostsView model={model} rows={rows} name={host} />;
  const namesOf = (row: Row): readonly string[] => [
    ...row.hosts.map(model.hostName),
    ...serviceNames(model, row),
  ];
  return (
    <>
      <h1 tabIndex={-1}>Services × hosts</h1>
      <p class="facts">
        Services in the order in which they run. Hosts with the same services share a row.{' '}
        <span class="key">
          <Mark state={0} /> present <Mark state={1} /> absent
        </span>
      </p>
      {services.length === 0 ? (
        <Empty>There are no services.</Empty>
      ) : (
        <Filter
          items={rows}
          labelOf={(row) => namesOf(row).join(' ')}
          namesOf={namesOf}
          hosts={{ model, of: ({ hosts }) => hosts }}
          label="Filter by host, tag or service"
          noun="row"
        >
          {(matches) => <Grid model={model} rows={matches} />}
        </Filter>
      )}
    </>
  );
}

function Mark({ state }: { readonly state: 0 | 1 }): JSX.Element {
  return <span class={state === 0 ? 'mark present' : 'mark absent'} aria-hidden="true" />;
}

function Grid({
  model,
  rows,
}: {
  readonly model: Model;
  readonly rows: readonly Row[];
}): JSX.Element {
  const { services } = model.data;
  const isPrinting = useContext(Printing);
  const scroller = useRef<HTMLDivElement>(null);
  const { lines, columns, ...sizes } = useCells(scroller, rows.length, services);
  usePlace('Matrix', {
    read: () => {
      const place = [scroller.current?.scrollTop ?? 0, scroller.current?.scrollLeft ?? 0];
      return place.some((offset) => offset > 0) ? place.map(Math.round) : [];
    },
    restore: ([top = 0, left = 0]) => {
      requestAnimationFrame(() => scroller.current?.scrollTo(left, top));
    },
  });
  if (rows.length === 0) return <Empty>No row matches.</Empty>;
  if (isPrinting) return <PrintedRows model={model} rows={rows} />;
  return (
    <div
      class="matrix"
      ref={scroller}
      tabIndex={0}
      role="region"
      aria-label="Services and hosts, scrollable"
    >
      <div
        role="table"
        aria-label="Services of hosts"
        aria-rowcount={rows.length + 1}
        aria-colcount={services.length + 1}
        style={{ width: `${sizes.width}px`, height: `${sizes.height}px` }}
      >
        <HeaderRow services={services} columns={columns} sizes={sizes} />
        {lines.map(({ index, start }) => {
          const row = rows[index];
          if (row === undefined) return null;
          return (
            <Line
              key={index}
              model={model}
              row={row}
              line={{ index, start }}
              columns={columns}
              sizes={sizes}
            />
          );
        })}
      </div>
    </div>
  );
}

/** A visible row or column: its index and its offset. */
interface VisibleItem {
  readonly index: number;
  readonly start: number;
}

interface Sizes {
  readonly width: number;
  readonly height: number;
  readonly nameWidth: number;
  readonly headHeight: number;
}

/** The visible rows and columns, and the total size. */
function useCells(
  scroller: RefObject<HTMLDivElement | null>,
  rowCount: number,
  services: readonly PageService[],
): Sizes & { readonly lines: readonly VisibleItem[]; readonly columns: readonly VisibleItem[] } {
  const nameWidth = window.innerWidth < 640 ? 170 : 280;
  const maxNameLength = services.reduce((max, { name }) => Math.max(max, name.length), 4);
  const headHeight = Math.min(150, 34 + 7 * maxNameLength);
  const rowVirtualizer = useElementRows({
    count: rowCount,
    estimateSize: () => rowHeight,
    overscan: 6,
    paddingStart: headHeight,
    element: () => scroller.current,
  });
  const columnVirtualizer = useElementRows({
    count: services.length,
    estimateSize: () => columnWidth,
    overscan: 4,
    paddingStart: nameWidth,
    horizontal: true,
    element: () => scroller.current,
  });
  return {
    lines: rowVirtualizer.getVirtualItems(),
    columns: columnVirtualizer.getVirtualItems(),
    width: columnVirtualizer.getTotalSize(),
    height: rowVirtualizer.getTotalSize(),
    nameWidth,
    headHeight,
  };
}

function HeaderRow({
  services,
  columns,
  sizes: { width, nameWidth, headHeight },
}: {
  readonly services: readonly PageService[];
  readonly columns: readonly VisibleItem[];
  readonly sizes: Sizes;
}): JSX.Element {
  return (
    <div
      role="row"
      class="heads"
      aria-rowindex={1}
      style={{ width: `${width}px`, height: `${headHeight}px` }}
    >
      <span
        role="columnheader"
        aria-colindex={1}
        class="corner"
        style={{ width: `${nameWidth}px` }}
      >
        Hosts
      </span>
      {columns.map(({ index, start }) => (
        <span
          role="columnheader"
          aria-colindex={index + 2}
          key={index}
          class="column"
          style={{ left: `${start}px`, width: `${columnWidth}px` }}
        >
          <a href={linkTo('service', services[index]?.name ?? '')} title={services[index]?.name}>
            {services[index]?.name}
          </a>
        </span>
      ))}
    </div>
  );
}

function Line({
  model,
  row,
  line,
  columns,
  sizes: { width, nameWidth },
}: {
  readonly model: Model;
  readonly row: Row;
  readonly line: VisibleItem;
  readonly columns: readonly VisibleItem[];
  readonly sizes: Sizes;
}): JSX.Element {
  return (
    <div
      role="row"
      class="line"
      aria-rowindex={line.index + 2}
      style={{ top: `${line.start}px`, height: `${rowHeight}px`, width: `${width}px` }}
    >
      <span role="rowheader" aria-colindex={1} class="name" style={{ width: `${nameWidth}px` }}>
        <RowName model={model} row={row} />
      </span>
      {columns.map((column) => (
        <Cell key={column.index} column={column} state={row.services.get(column.index)} />
      ))}
    </div>
  );
}

function Cell({
  column,
  state,
}: {
  readonly column: VisibleItem;
  readonly state: 0 | 1 | undefined;
}): JSX.Element {
  return (
    <span
      role="cell"
      aria-colindex={column.index + 2}
      class="cell"
      style={{ left: `${column.start}px`, width: `${columnWidth}px` }}
    >
      {state !== undefined && (
        <>
          <Mark state={state} />
          <span class="hidden">{state === 0 ? 'present' : 'absent'}</span>
        </>
      )}
    </span>
  );
}

/** When printing, rows are listed as text, because a matrix does not fit on paper. */
function PrintedRows({
  model,
  rows,
}: {
  readonly model: Model;
  readonly rows: readonly Row[];
}): JSX.Element {
  const { services } = model.data;
  return (
    <>
      <ul class="plain">
        {rows.slice(0, maxPrintedRows).map((row, index) => (
          <li key={index}>
            <strong>
              <RowName model={model} row={row} />
            </strong>
            :{' '}
            {row.services.size === 0
              ? 'no services'
              : [...row.services]
                  .map(
                    ([service, state]) =>
                      `${services[service]?.name ?? ''}${state === 1 ? ' (absent)' : ''}`,
                  )
                  .join(', ')}
          </li>
        ))}
      </ul>
      {rows.length > maxPrintedRows && (
        <p class="note">… and {counted(rows.length - maxPrintedRows, 'more row')}.</p>
      )}
    </>
  );
}
