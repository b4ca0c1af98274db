/**
 * Finds a template in the `configs` of a typed inventory's service that is written for another engine, such as the file
 * `app.conf.gotmpl` or the inline text `{{ .Port }}`. Plays would render it as Jinja.
 */
import { looksLikeGo } from '../analysis/templates/syntax-errors.js';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Template } from '../inventory/model/inventory.js';
import { plain, type Finding } from './finding.js';
import { type Linted, listServiceTemplates } from './linted.js';

const enginesBySuffix: ReadonlyMap<string, string> = new Map([
  ['gotmpl', 'Go'],
  ['gotpl', 'Go'],
  ['ctmpl', 'Go'],
  ['tftpl', 'Terraform'],
  ['erb', 'ERB'],
  ['epp', 'Puppet'],
]);

export function findForeignTemplates(linted: Linted): Finding[] {
  return listServiceTemplates(linted).flatMap((template) => {
    const engine = findEngine(template);
    if (engine === undefined) return [];
    return plain(
      diagnostic(
        'lint/foreign-template',
        template.file?.span ?? template,
        `this looks like a template for ${engine}, but Ansible renders templates as Jinja`,
        {
          help: 'rewrite it in Jinja, as in `{{ name }}`; the usual suffix of such a file is `.j2`',
        },
      ),
    );
  });
}

function findEngine({ file, inline }: Template): string | undefined {
  if (file !== undefined) return enginesBySuffix.get(file.value.split('.').at(-1) ?? '');
  const text = inline?.value ?? '';
  // Within `{% raw %} … {% endraw %}`, the syntax of Go is meant to reach the host.
  return looksLikeGo(text) && !text.includes('endraw') ? 'Go' : undefined;
}
