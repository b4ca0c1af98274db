/**
 * A *refusal* is a reason why some versions of Ansible do not load a file, such as "`host` is no keyword of a play".
 * This file picks the refusals that hold for the installed ansible-core and its settings, and words them.
 */
import { didYouMean } from '../../../base/text/suggest.js';
import { minorOf } from '../../../ansible/plugin-setup/python-packages.js';
import { allCores } from '../keywords.js';
import type { Project } from '../model.js';
import { listOwnPlugins } from '../own-plugins.js';
import type { Refusal } from './model.js';

export interface JudgedRefusal extends Refusal {
  /**
   * False if the installed version is newer than our lists of keywords. Also false if the version is not known, and the
   * oldest listed version accepts the file.
   */
  readonly isCertain: boolean;
}

const failsOnInvalidKeyword = {
  type: 'boolean',
  env: ['ANSIBLE_INVALID_TASK_ATTRIBUTE_FAILED'],
  ini: ['defaults.invalid_task_attribute_failed'],
} as const;

/** `version` is that of ansible-core, and empty if it is not known. */
export function judgeRefusals(
  project: Project,
  version: string | undefined,
  refusals: readonly Refusal[],
): readonly JudgedRefusal[] {
  const installed = version ? minorOf(version) : undefined;
  // Versions are minor numbers, such as 18 for 2.18. `allCores` is the range that our lists of keywords cover. An
  // unknown or newer version is judged like the newest listed one.
  const nearestListed = Math.min(installed ?? Infinity, allCores.last);
  return refusals.flatMap((refusal) => {
    // `cores` is the range of versions that refuse. A setting can turn an `isOptional` refusal into a warning. A
    // refusal with `lookup` does not hold if the project brings a lookup plugin of that name.
    const { cores = allCores, isOptional = false, lookup } = refusal;
    const isAccepted =
      nearestListed < cores.first ||
      nearestListed > cores.last ||
      (isOptional && project.files.all.config().get(failsOnInvalidKeyword)?.value === false) ||
      (lookup !== undefined && listOwnPlugins(project).lookups.has(lookup));
    if (isAccepted) return [];
    const isCertain =
      installed === undefined ? cores.first === allCores.first : installed <= allCores.last;
    return { ...refusal, isCertain };
  });
}

/** Such as "Ansible refuses the playbook: `host` is no keyword of a play; did you mean `hosts`?". */
export function describeRefusal(refusal: JudgedRefusal, subject: string): string {
  const { slip } = refusal;
  return stateRefusal(refusal, subject) + (slip ? `; ${didYouMean(slip.intended)}` : '');
}

/** Like `describeRefusal`, without the suggestion. */
export function stateRefusal({ isCertain, message }: JudgedRefusal, subject: string): string {
  return `Ansible ${isCertain ? 'refuses' : 'may refuse'} ${subject}: ${message}`;
}
