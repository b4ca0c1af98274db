/** Plants a password as a part of a longer word. No review shows it, nor what a mask would leave of that word. */
import type { Data } from '../law/draft.js';
import type { Verdict } from '../law/verdict.js';
import { buildProject, renderProject } from './project.js';
import { secretPattern } from './templates.js';

const leakPattern = new RegExp(`${secretPattern.source}|ante[<⟦]|post-15`, 'i');

/** The two sides of a change that replaces the password with a reference, and writes the word into a file and a command. */
export function buildSidesWithLongerWord(seed: number): readonly Record<string, string>[] {
  const edited = buildProject(seed);
  const vars = edited.draft.documents.get('group_vars/all/main.yml') as Data;
  const word = `ante${String(vars.db_password)}post-15`;
  vars.db_password = '{{ vault_key }}';
  edited.texts.get('templates/part.j2')?.push(`unit ${word}\n`);
  const sides = [buildProject(seed), edited];
  for (const [index, { draft }] of sides.entries())
    Object.assign(draft.plays[0]?.play ?? {}, {
      post_tasks: [
        { copy: { dest: 'etc/units', content: `planted ${index === 0 ? 'none' : word}\n` } },
        ...(index === 0 ? [] : [{ command: `planted ${word}` }]),
      ],
    });
  return sides.map((project) => renderProject(project, 0));
}

export function judgeLongerWord(review: string, verdict: Verdict): void {
  const leak = review.split('\n').find((line) => leakPattern.test(line));
  if (leak !== undefined) verdict.fail('a password in a longer word is given away', leak);
  else if (!review.includes('planted <redacted>'))
    verdict.fail('the line with the longer word is missing', review);
}
