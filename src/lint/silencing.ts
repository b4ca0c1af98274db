/** Finds ignore comments that have no effect or contain an unknown code. */
import { codes, findCode } from '../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { mayBeSilenced, type IgnoreComment } from '../formats/yaml/ignore-comments.js';
import { spanOf, type Span } from '../base/source/source.js';
import { plain, type Finding } from './finding.js';
import { suggestedCode } from './settings.js';

/** Checks ignore comments. `used` contains the spans of the codes that silenced a diagnostic. */
export function checkIgnoreComments(
  comments: readonly IgnoreComment[],
  used: ReadonlySet<Span>,
  mayBeUsedElsewhere: (span: Span) => boolean,
): Finding[] {
  return comments.flatMap((comment) => {
    if (comment.named.length === 0)
      return [
        plain(
          diagnostic(
            'lint/unknown-code',
            comment.span,
            'this comment does not name a code to ignore',
            {
              help: 'add a code: `# inventory-script: ignore lint/unused-tag`',
            },
          ),
        ),
      ];
    const idle = comment.named.filter(
      // `--playbook-dir` can name variables files that this run has not checked for their types.
      (code) =>
        mayBeSilenced(code.name) &&
        code.name !== 'ansible/vars-file-type' &&
        !used.has(code) &&
        !mayBeUsedElsewhere(code),
    );
    const isAllIdle = idle.length === comment.named.length;
    return [
      ...comment.named
        .filter((code) => !mayBeSilenced(code.name))
        .map((code) => plain(unknown(code))),
      ...idle.map((ignoredCode) => ({
        diagnostic: unused(ignoredCode),
        fix: {
          title: isAllIdle
            ? 'Remove the comment'
            : `Remove \`${ignoredCode.name}\` from the comment`,
          removals: [
            {
              kind: 'text' as const,
              span: isAllIdle ? comment.span : withSeparator(comment, ignoredCode),
            },
          ],
        },
      })),
    ];
  });
}

/**
 * Extends the span of a code to the preceding separator, or to the following one if the code comes
 * first.
 */
function withSeparator({ named }: IgnoreComment, ignoredCode: Span): Span {
  const index = named.findIndex(({ start }) => start === ignoredCode.start);
  const before = named[index - 1];
  return before === undefined
    ? { ...spanOf(ignoredCode), end: named[index + 1]?.start ?? ignoredCode.end }
    : { ...spanOf(ignoredCode), start: before.end };
}

function unused(ignoredCode: Span & { readonly name: string }): Diagnostic {
  return diagnostic(
    'lint/unused-ignore',
    ignoredCode,
    `\`${ignoredCode.name}\` is not reported here`,
    {
      help: 'remove it from the comment',
    },
  );
}

function unknown(ignoredCode: Span & { readonly name: string }): Diagnostic {
  const { name } = ignoredCode;
  const code = findCode(name);
  if (code !== undefined) {
    const message =
      codes[code].severity === 'error'
        ? `\`${name}\` is an error, and errors cannot be silenced`
        : `\`${name}\` is not reported by \`validate\` or \`lint\``;
    return diagnostic('lint/unknown-code', ignoredCode, message, {
      help: 'remove it from the comment',
    });
  }
  return diagnostic('lint/unknown-code', ignoredCode, `unknown code \`${name}\``, {
    help: suggestedCode(name, mayBeSilenced),
  });
}
