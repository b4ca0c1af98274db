/** Finds the templates, files to copy and task files of services that cannot be read. */
import { explainKeptOut } from '../analysis/playbooks/ignore-files.js';
import { once } from '../base/data/memo.js';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Service } from '../inventory/model/inventory.js';
import { serviceFiles, taskFiles } from '../inventory/model/service-files.js';
import type { RuleFinding } from './finding.js';
import type { ProjectInputs } from './inputs.js';
import { inventoryOf, type Linted, listServicesOfHosts } from './linted.js';
import type { Spanned } from '../base/source/source.js';
import { resolveDeclared } from '../base/source/path-from.js';

export function findMissingTemplates(
  linted: Linted,
  { files }: Partial<ProjectInputs>,
): RuleFinding[] {
  const listUsedByHosts = once(() =>
    listFiles([...new Set(listServicesOfHosts(linted.resolution))]),
  );
  const project = files?.project;
  return [...listFiles([...inventoryOf(linted).services.values()])].flatMap(([file, noun]) => {
    const { span, value } = file;
    const path = resolveDeclared(file);
    if (linted.read(path) !== undefined) return [];
    const message = `the ${noun} \`${value}\` does not exist, or cannot be read`;
    const help = `create it, or correct the path, which is relative to \`${span.source.name}\``;
    // A file that Git ignores may exist on the machine that deploys.
    const isAbsent =
      project !== undefined &&
      !project.files.exists(path) &&
      explainKeptOut(project, path) === undefined;
    return {
      diagnostic: diagnostic('lint/missing-template', span, message, { help }),
      isCertainFailure: isAbsent && listUsedByHosts().has(file),
    };
  });
}

/** Maps each file that the services name to the word for its kind. */
function listFiles(services: readonly Service[]): ReadonlyMap<Spanned<string>, string> {
  const nouns = new Map<Spanned<string>, string>();
  for (const { components } of services) {
    for (const { config } of serviceFiles(components)) {
      if (config.template?.file) nouns.set(config.template.file, 'template');
      if (config.copy) nouns.set(config.copy, 'file');
    }
    for (const file of taskFiles(components).values()) nouns.set(file, 'task file');
  }
  return nouns;
}
