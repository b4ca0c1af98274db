/** Finds the templates of services, and the files to copy, that cannot be read. */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { serviceFiles } from '../../inventory/model/service-files.js';
import { pathFrom } from '../../base/source/path-from.js';
import { plain, type Finding } from './finding.js';
import { inventoryOf, type Linted } from './linted.js';

export function findMissingTemplates(linted: Linted): Finding[] {
  const files = [...inventoryOf(linted).services.values()]
    .flatMap(({ components }) => serviceFiles(components))
    .flatMap(({ config: { template, copy } }) => [
      ...(template?.file ? [[template.file, 'template'] as const] : []),
      ...(copy ? [[copy, 'file'] as const] : []),
    ]);
  return [...new Map(files)]
    .filter(([{ span, value }]) => linted.read(pathFrom(span.source, value)) === undefined)
    .map(([{ span, value }, noun]) =>
      plain(
        diagnostic(
          'lint/missing-template',
          span,
          `the ${noun} \`${value}\` does not exist, or cannot be read`,
          { help: `create it, or correct the path, which is relative to \`${span.source.name}\`` },
        ),
      ),
    );
}
