/** Finds the templates, files to copy and task files of services that cannot be read. */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { serviceFiles, taskFiles } from '../inventory/model/service-files.js';
import { pathFrom } from '../base/source/path-from.js';
import { plain, type Finding } from './finding.js';
import { inventoryOf, type Linted } from './linted.js';
import type { Spanned } from '../base/source/source.js';

export function findMissingTemplates(linted: Linted): Finding[] {
  const services = [...inventoryOf(linted).services.values()];
  const tasks = services.flatMap(({ components }) =>
    [...taskFiles(components).values()].map((file) => [file, 'task file'] as const),
  );
  const files = services
    .flatMap(({ components }) => serviceFiles(components))
    .flatMap(({ config: { template, copy } }) => [
      ...(template?.file ? [[template.file, 'template'] as const] : []),
      ...(copy ? [[copy, 'file'] as const] : []),
    ]);
  return [...new Map<Spanned<string>, string>([...files, ...tasks])]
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
