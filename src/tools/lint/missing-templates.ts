/** Finds template files of services that cannot be read. */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { serviceFiles } from '../../inventory/model/service-files.js';
import { pathFrom } from '../../base/source/path-from.js';
import { plain, type Finding } from './finding.js';
import { inventoryOf, type Linted } from './linted.js';

export function findMissingTemplates(linted: Linted): Finding[] {
  const files = [...inventoryOf(linted).services.values()]
    .flatMap(({ components }) => serviceFiles(components))
    .flatMap(({ config }) => config.template?.file ?? []);
  return [...new Set(files)]
    .filter(({ span, value }) => linted.read(pathFrom(span.source, value)) === undefined)
    .map(({ span, value }) =>
      plain(
        diagnostic(
          'lint/missing-template',
          span,
          `the template \`${value}\` does not exist, or cannot be read`,
          { help: `create it, or correct the path, which is relative to \`${span.source.name}\`` },
        ),
      ),
    );
}
