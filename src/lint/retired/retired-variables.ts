/**
 * Finds the reads of variables that a newer Ansible drops. Most are facts that are read as variables:
 *
 *     msg: "{{ ansible_hostname }}"    # in place of `ansible_facts['hostname']`
 *
 * One hint counts all reads of a kind in the project's own files. For facts, the setting `inject_facts_as_vars`
 * decides: unset, they get that hint; on, they are fine; off, they are undefined, so each file that a play uses gets a
 * warning.
 */
import {
  isKnownInjectedFact,
  keyOfFact,
  writeFactPath,
} from '../../analysis/templates/fact-keys.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { Source } from '../../base/source/source.js';
import { counted } from '../../base/text/counted.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { settings } from '../../formats/ansible-config/settings.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isThirdParty } from '../plays/third-party.js';
import { asWarning } from '../seriousness.js';
import { listAnsibleReads, type AnsibleRead } from '../syntax/ansible-reads.js';
import { countedHint } from './counted-hint.js';
import { retired } from './retired-table.js';
import { isSetAnywhere } from '../plays/ask-project.js';

export function findRetiredVariables(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): readonly Foldable[] {
  const { project } = files;
  // Undefined if the setting is left at its default.
  const injectsFacts = project.files.all.config().get(settings.INJECT_FACTS_AS_VARS)?.value;
  const isInstalled = oncePerObject(({ path }: Source) => isThirdParty(project, path));
  const isSetByProject = oncePerKey((name) => isSetAnywhere(files, name));
  return listAnsibleReads(files, hosts).flatMap((read) => {
    const { variable, span } = read;
    const deprecation = retired.variables.get(variable);
    if (deprecation !== undefined) {
      if (read.isInHostvars || isInstalled(span.source)) return [];
      const describe = (count: number): string =>
        `${counted(count, 'place reads', 'places read')} \`${variable}\`, which ${deprecation.droppedBy} drops`;
      return countedHint('lint/deprecated', span, {
        kind: variable,
        describe,
        help: deprecation.help,
      });
    }
    if (injectsFacts === true || !isKnownInjectedFact(variable) || isSetByProject(variable))
      return [];
    if (injectsFacts === false) return read.isReached() ? reportUndefinedFact(read) : [];
    return isInstalled(span.source) ? [] : reportInjectedFact(read);
  });
}

function adviseOnFact({ variable, isInHostvars }: AnsibleRead): string {
  return `write \`${isInHostvars ? 'hostvars[…].' : ''}${writeFactPath([keyOfFact(variable)])}\``;
}

function reportInjectedFact(read: AnsibleRead): Foldable {
  const describe = (count: number): string =>
    `${counted(count, 'place reads', 'places read')} a fact as a variable, which ${retired.injectedFacts.droppedBy} turns off by default`;
  const help = `${adviseOnFact(read)}, or set \`inject_facts_as_vars = true\` in ansible.cfg; with \`ANSIBLE_INJECT_FACT_VARS=false\`, \`lint\` reports each file`;
  return countedHint('lint/injected-fact', read.span, { kind: 'fact', describe, help });
}

function reportUndefinedFact(read: AnsibleRead): Foldable {
  const { variable, span } = read;
  const describe = (names: readonly string[]): string =>
    `${someNames(names)} ${agreeing(names, 'is', 'are')} not defined, because \`inject_facts_as_vars\` is off`;
  const help = adviseOnFact(read);
  return {
    diagnostic: asWarning(diagnostic('lint/injected-fact', span, describe([variable]), { help })),
    fold: { key: span.source.path, name: variable, describe },
  };
}
