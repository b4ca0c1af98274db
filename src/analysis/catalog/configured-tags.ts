/** The tags that Ansible's settings select and skip, as `run` and `skip` under `[tags]` do. */
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { findRefusal, listTags } from '../plays/tags.js';
import type { RunFlags, Step } from '../plays/trace.js';

type TagFlags = Pick<RunFlags, 'tags' | 'skipTags'>;

const runTags = { type: 'list', env: ['ANSIBLE_RUN_TAGS'], ini: ['tags.run'] } as const;
const skippedTags = { type: 'list', env: ['ANSIBLE_SKIP_TAGS'], ini: ['tags.skip'] } as const;

/** As in Ansible, the flags add to the tags of the settings. */
export function readTagFlags(
  config: AnsibleConfig,
  flags: { readonly [Key in keyof TagFlags]?: TagFlags[Key] | undefined } = {},
): TagFlags {
  const join = (...lists: readonly (readonly string[] | undefined)[]): readonly string[] =>
    [...new Set(lists.flatMap((list = []) => list.map((tag) => tag.trim())))].filter(
      (tag) => tag !== '',
    );
  const tags = join(config.get(runTags)?.value, flags.tags);
  return {
    tags: tags.length === 0 ? ['all'] : tags,
    skipTags: join(config.get(skippedTags)?.value, flags.skipTags),
  };
}

/**
 * A text that is equal for two steps if the flags select both or skip both. If a tag is a template, it is the list of
 * the tags.
 */
export function describeSelection(flags: TagFlags, step: Step): string {
  const tags = listTags(step);
  if (tags.some(isTemplated)) return tags.join();
  return findRefusal(flags, tags) === undefined ? 'selected' : 'skipped';
}
