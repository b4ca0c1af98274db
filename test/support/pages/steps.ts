/** Reads a page of the documentation as the steps that a reader follows. `docs/testing.md` describes the conventions. */

export interface Command {
  readonly kind: 'command';
  /** Counted from 1. */
  readonly line: number;
  readonly text: string;
  readonly exitCode: number;
  /** The output that the page shows, and its offset in the page. Empty if the page shows none. */
  readonly output: string;
  readonly outputStart: number;
}

export type Step =
  | Command
  | { readonly kind: 'file'; readonly path: string; readonly text: string }
  | { readonly kind: 'folder' | 'needs' | 'tested by' | 'untested'; readonly value: string };

const markOrBlock =
  /<!-- (?<mark>folder|needs|tested by|untested|usage): ?(?<value>.*?) -->|^(?<indent> *)```(?<language>\w*)\n(?<text>[^]*?)^ *```$/dgm;
const commandStart =
  /^(?:inventory-script|ansible[\w-]*|np[mx]|node|git|cd|mkdir|cp|ln|chmod|echo|printf|export|sudo|code|\.\/\S+) /;

/** The steps of a page, in order. A block after `untested`, `tested by` or a generated `usage` has none. */
export function stepsOf(page: string): Step[] {
  const steps: Step[] = [];
  let isSkipped = false;
  for (const match of page.matchAll(markOrBlock)) {
    const { mark, value = '' } = match.groups ?? {};
    if (mark === undefined && !isSkipped) steps.push(...stepsOfBlock(match));
    if (mark === 'folder' || mark === 'needs' || mark === 'tested by' || mark === 'untested')
      steps.push({ kind: mark, value });
    isSkipped = ['tested by', 'untested', 'usage'].includes(mark ?? '');
  }
  return steps;
}

function stepsOfBlock(block: RegExpExecArray): Step[] {
  const { language = '', text = '' } = block.groups ?? {};
  const [start = 0] = block.indices?.groups?.text ?? [];
  const commands = (pattern: RegExp): Command[] =>
    Array.from(text.matchAll(pattern), ({ 0: whole, 1: command = '', 2: output = '', index }) => ({
      kind: 'command',
      line: block.input.slice(0, start + index).split('\n').length,
      text: command,
      exitCode: Number(/# exit code (\d+)/.exec(command)?.[1] ?? 0),
      output,
      outputStart: start + index + whole.length - output.length,
    }));
  if (/^ *\$ /.test(text)) return commands(/^ *\$ ((?:.*\\\n)*.*)\n((?:(?! *\$ ).*\n)*)/gm);
  const path = /^(?:#!.*\n)?(?:#|\/\/) ((?!\/)[\w./-]*[./][\w-]+)\n/.exec(text)?.[1];
  if (path !== undefined) return [{ kind: 'file', path, text }];
  const isShell =
    /^(?:sh|bash|shell|console)$/.test(language) ||
    (language === '' && commandStart.test(text.trimStart()));
  return isShell ? commands(/^ *(?![\s#])((?:.*\\\n)*.*)\n/gm) : [];
}

/** Whether `output` is what a page shows. `…` stands for any text. Spacing, times, users and commit IDs may differ. */
export function matchesOutput(documented: string, output: string): boolean {
  const normalize = (text: string): string => withExampleValues(text).replace(/\s+/g, ' ').trim();
  const parts = normalize(documented)
    .split(/ ?… ?/)
    .map((part) => part.replace(/[^\w ]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}$`).test(normalize(output));
}

/** Replaces what differs between runs with the values that pages use. */
export function withExampleValues(text: string): string {
  return text
    .replace(/\d{4}-\d\d-\d\dT[\d:]{8}Z/g, '2026-08-01T12:00:00Z')
    .replace(/(?<=:00Z(?:,? by | {2}))[\w.-]+@[\w.-]+/g, 'anna@build1')
    .replace(/\b[0-9a-f]{10}(?=\))/g, '3f2a9c1b07');
}
