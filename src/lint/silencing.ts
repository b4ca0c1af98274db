/**
 * Checks the comments that silence findings, such as `# inventory-script: ignore lint/unused-tag`. Reports those that name
 * no code or an unknown one, and those that have silenced nothing.
 */
import { codes, findCode } from '../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { mayBeSilenced, type IgnoreComment } from '../formats/yaml/ignore-comments.js';
import { spanOf, type Span } from '../base/source/source.js';
import { plain, type Finding } from './finding.js';
import { suggestedCode, reportUnknownCode } from './settings.js';

/** Checks ignore comments. `used` contains the spans of the codes that silenced a diagnostic. */
export function checkIgnoreComments(
  comments: readonly IgnoreComment[],
  used: ReadonlySet<Span>,
  mayBeUsedElsewhere: (span: Span) => boolean,
): Finding[] {
  return comments.flatMap((comment) => {
    if (comment.named.length === 0) {
      const help = 'add a code: `# inventory-script: ignore lint/unused-tag`';
      return plain(
        reportUnknownCode(comment.span, 'this comment does not name a code to ignore', help),
      );
    }
    const invalid = comment.named.filter((code) => !mayBeSilenced(code.name));
    const unused = comment.named.filter(
      (code) =>
        mayBeSilenced(code.name) &&
        // `--playbook-dir` can name variables files that this run has not checked for their types.
        code.name !== 'ansible/vars-file-type' &&
        !used.has(code) &&
        !mayBeUsedElsewhere(code),
    );
    const areAllUnused = unused.length === comment.named.length;
    return [
      ...invalid.map(reportInvalid).map(plain),
      ...unused.map((code): Finding => ({
        diagnostic: diagnostic(
          'lint/unused-ignore',
          code,
          `\`${code.name}\` is not reported here`,
          {
            help: 'remove it from the comment',
          },
        ),
        fix: {
          title: areAllUnused ? 'Remove the comment' : `Remove \`${code.name}\` from the comment`,
          removals: [
            { kind: 'text', span: areAllUnused ? comment.span : withSeparator(comment, code) },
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

function reportInvalid(word: Span & { readonly name: string }): Diagnostic {
  const { name } = word;
  const code = findCode(name);
  if (code === undefined)
    return reportUnknownCode(word, `unknown code \`${name}\``, suggestedCode(name, mayBeSilenced));
  const message =
    codes[code].severity === 'error'
      ? `\`${name}\` is an error, and errors cannot be silenced`
      : `\`${name}\` is not reported by \`validate\` or \`lint\``;
  return reportUnknownCode(word, message, 'remove it from the comment');
}
