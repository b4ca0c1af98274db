/**
 * The only module that loads Graphviz, the WebAssembly program that lays out diagrams. It is loaded
 * only to draw one.
 */
import { lazyPackage } from '../../base/platform/lazy-package.js';

const loadGraphviz = lazyPackage(
  '@hpcc-js/wasm-graphviz',
) as () => typeof import('@hpcc-js/wasm-graphviz');

/** The part of the `WebAssembly` global that is used here. Node's type definitions lack it. */
interface Assembly {
  readonly WebAssembly: { readonly Memory: new (size: { readonly initial: number }) => object };
}

/**
 * Converts DOT to SVG; undefined if the process does not have enough address space for WebAssembly.
 */
export async function layOut(dot: string): Promise<string | undefined> {
  if (!hasAddressSpace()) return undefined;
  const graphviz = await loadGraphviz().Graphviz.load();
  return graphviz.layout(dot, 'svg', 'dot');
}

/**
 * Some Node versions reserve 10 GB of address space for each WebAssembly memory, however small it
 * is.
 */
function hasAddressSpace(): boolean {
  const { WebAssembly: assembly } = globalThis as unknown as Assembly;
  try {
    return new assembly.Memory({ initial: 1 }) instanceof assembly.Memory;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}
