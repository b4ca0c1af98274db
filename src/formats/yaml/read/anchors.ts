/**
 * Anchors and aliases. An alias shares its anchor's node. The size and depth that aliases expand to
 * are limited, so that a few lines cannot produce a billion nodes.
 */
import { likelyNames } from '../../../base/text/suggest.js';
import { anyOf, asWord, suggestName, quoteValue } from '../advice.js';
import { report, placeholderNode, type Anchor, type Builder, type Range } from './builder.js';
import type { AliasEvent } from './events.js';
import type { Node } from '../node.js';
import { spanOf } from '../../../base/source/source.js';

/** The maximum nesting depth of maps and lists. */
export const maxDepth = 100;

/** How many characters the aliases of a file may repeat. Twice as many would not fit in a string. */
const maxRepeatedText = 256 * 1024 * 1024;

interface Anchored {
  readonly anchorStart: number;
  readonly anchorEnd: number;
}

/** Registers an anchored scalar. */
export function setAnchor(builder: Builder, event: Anchored, node: Node): void {
  const anchor = openAnchor(builder, event);
  anchor.node = node;
  anchor.nodes = 1;
  anchor.height = 0;
}

/** Registers an anchor before its value is built. Reports a duplicate name. */
export function openAnchor(builder: Builder, event: Anchored): Anchor {
  const name = builder.text.slice(event.anchorStart, event.anchorEnd);
  const first = builder.anchors.get(name);
  const span = { source: builder.source, start: event.anchorStart - 1, end: event.anchorEnd };
  if (first !== undefined) {
    report(
      builder,
      'syntax/duplicate-anchor',
      { start: span.start, end: span.end },
      {
        message: `the anchor \`&${name}\` is set twice`,
        related: [
          {
            span: spanOf(first),
            message: `\`&${name}\` is first set here`,
          },
        ],
        help: 'rename one of them',
      },
    );
  }
  const anchor: Anchor = { ...span, node: undefined, nodes: 1, height: 0, repeatedText: 0 };
  builder.anchors.set(name, anchor);
  return anchor;
}

/** Returns the node that an alias refers to, or a placeholder if the alias is invalid. */
export function buildAlias(builder: Builder, event: AliasEvent): Node {
  const start = event.anchorStart - 1;
  const end = event.anchorEnd;
  const name = builder.text.slice(event.anchorStart, event.anchorEnd);
  const anchor = builder.anchors.get(name);
  builder.end = end;
  builder.height = 0;
  if (anchor?.node === undefined) {
    reportUnknown(builder, { start, end }, name, anchor);
    return placeholderNode(builder, start, end);
  }
  if (builder.depth + anchor.height > maxDepth) {
    reportTooDeep(builder, start, end);
    return placeholderNode(builder, start, end);
  }
  builder.nodes += anchor.nodes;
  builder.expanded += anchor.nodes;
  builder.height = anchor.height;
  builder.repeatedText += anchor.node.end - anchor.node.start + anchor.repeatedText;
  const hasTooMany = builder.expanded > builder.budget;
  if (!hasTooMany && builder.repeatedText <= maxRepeatedText) return anchor.node;
  if (!builder.overBudget) {
    builder.overBudget = true;
    report(
      builder,
      'syntax/too-many-aliases',
      { start, end },
      {
        message: `with \`*${name}\`, aliases expand to more than ${hasTooMany ? `${builder.budget} values` : `${maxRepeatedText} characters`}`,
        help: 'use fewer nested aliases',
      },
    );
  }
  return placeholderNode(builder, start, end);
}

/** Reports excessive nesting, once per document. */
export function reportTooDeep(builder: Builder, start: number, end: number): void {
  if (builder.hasReportedDepth) return;
  builder.hasReportedDepth = true;
  report(
    builder,
    'syntax/too-deep',
    { start, end },
    {
      message: `values are nested more than ${maxDepth} levels deep here`,
      help: 'flatten the value',
    },
  );
}

function reportUnknown(
  builder: Builder,
  range: Range,
  name: string,
  open: Anchor | undefined,
): void {
  if (open !== undefined) {
    report(builder, 'syntax/unknown-anchor', range, {
      message: `the alias \`*${name}\` is inside the value that it refers to`,
      related: [
        {
          span: spanOf(open),
          message: `\`&${name}\` is set here`,
        },
      ],
      help: 'copy the part that you need instead of using the alias',
    });
    return;
  }
  const near = likelyNames(name, builder.anchors);
  report(builder, 'syntax/unknown-anchor', range, {
    message: `unknown anchor \`&${name}\`: an anchor must be defined before its alias`,
    help:
      near === undefined
        ? anyOf('quote the value if it is text', quoteValue(`*${name}`))
        : suggestName(`*${name}`, `*${near.name}`, { style: asWord, isCertain: near.isCertain }),
  });
}
