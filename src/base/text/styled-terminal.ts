/** The terminal for which `tasks` and `explain HOST` lay out their lists. */

/** What a piece of text is, which decides its colour. */
export type Style = 'title' | 'file' | 'module' | 'result' | 'doubt' | 'failure' | 'aside';

export interface Terminal {
  readonly width: number;
  /** Colours a text, or returns it unchanged. */
  readonly paint: (style: Style, text: string) => string;
}
