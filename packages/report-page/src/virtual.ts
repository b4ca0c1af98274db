/** TanStack's virtualizer as a hook: determines which rows of a long list to render, in the window or in an element. */
import {
  elementScroll,
  observeElementOffset,
  observeElementRect,
  observeWindowOffset,
  observeWindowRect,
  Virtualizer,
  windowScroll,
  type VirtualizerOptions,
} from '@tanstack/virtual-core';
import { useLayoutEffect, useReducer, useState } from 'preact/hooks';

interface RowOptions {
  readonly count: number;
  readonly estimateSize: (index: number) => number;
  readonly overscan?: number;
  readonly horizontal?: boolean;
  readonly paddingStart?: number;
  readonly rangeExtractor?: VirtualizerOptions<Element, Element>['rangeExtractor'];
}

export function useWindowRows(
  options: RowOptions & { readonly scrollMargin: number },
): Virtualizer<Window, Element> {
  return useVirtualizer<Window>({
    ...(options as Omit<typeof options, 'rangeExtractor'>),
    ...(options.rangeExtractor && { rangeExtractor: options.rangeExtractor }),
    getScrollElement: () => window,
    observeElementRect: observeWindowRect,
    observeElementOffset: observeWindowOffset,
    scrollToFn: windowScroll,
    initialOffset: () => window.scrollY,
  });
}

export function useElementRows(
  options: RowOptions & { readonly element: () => HTMLElement | null },
): Virtualizer<HTMLElement, Element> {
  const { element, ...rest } = options;
  return useVirtualizer<HTMLElement>({
    ...(rest as Omit<typeof rest, 'rangeExtractor'>),
    getScrollElement: element,
    observeElementRect,
    observeElementOffset,
    scrollToFn: elementScroll,
  });
}

function useVirtualizer<Scroller extends Element | Window>(
  options: VirtualizerOptions<Scroller, Element>,
): Virtualizer<Scroller, Element> {
  const [, render] = useReducer((count: number) => count + 1, 0);
  const current = {
    ...options,
    onChange: () => {
      render(undefined);
    },
  };
  const [virtualizer] = useState(() => new Virtualizer<Scroller, Element>(current));
  virtualizer.setOptions(current);
  useLayoutEffect(() => virtualizer._didMount(), []);
  useLayoutEffect(() => {
    virtualizer._willUpdate();
  });
  return virtualizer;
}
