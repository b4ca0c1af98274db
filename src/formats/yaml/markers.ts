/** The merge markers that a map or list can have. What they do is decided in `inventory/resolve/overlay.ts`. */

/** The kind of node that each marker applies to. `!unset` is not one of them: it is a node of its own. */
export const markedKinds = { replace: 'map', append: 'list' } as const;

/** The name of a marker, without its `!`. */
export type Marker = keyof typeof markedKinds;

export type MarkerFor<Kind> = {
  [Name in Marker]: (typeof markedKinds)[Name] extends Kind ? Name : never;
}[Marker];

export const markers = Object.keys(markedKinds) as readonly Marker[];

export function isMarker(name: string): name is Marker {
  return Object.hasOwn(markedKinds, name);
}

/** `node` with the marker `name`; undefined if there is no such marker for its kind. */
export function withMarker<Node extends { readonly kind: string }>(
  node: Node,
  name: string,
): Node | undefined {
  return isMarker(name) && markedKinds[name] === node.kind ? { ...node, marker: name } : undefined;
}
