/** The one list of lookup plugins: what each reads beside its arguments. */
import { findSecretStore } from '../../formats/jinja/template-files.js';
import { anyName, type NamePattern } from './name-pattern.js';
interface LookupPlugin {
  /**
   * - `named`: the variables that its terms name. `matched`: those that its terms match, as regular expressions.
   * - `rendered`: whatever a template file reads. `unknown`: any, since the plugin is not known.
   * - A list has the names of its settings.
   */
  readonly variables: 'named' | 'matched' | 'rendered' | 'unknown' | readonly NamePattern[];
  /** `named` if its terms are paths, and `any` if a program or service may read a file of the project. */
  readonly files?: 'named' | 'any';
}

const rows: readonly (readonly [names: string, LookupPlugin])[] = [
  [
    'cartesian dict dig dnstxt env flattened indexed_items items list nested random_choice random_pet random_string random_words sequence subelements together',
    { variables: [] },
  ],
  [
    'csvfile file fileglob filetree first_found ini password sops unvault',
    { variables: [], files: 'named' },
  ],
  ['lines pipe', { variables: [], files: 'any' }],
  ['template', { variables: 'rendered', files: 'named' }],
  ['vars', { variables: 'named' }],
  ['varnames merge_variables', { variables: 'matched' }],
  ['config', { variables: [['ansible_', '']] }],
  ['url', { variables: [['ansible_lookup_url_', '']] }],
  ['dependent', { variables: [anyName] }],
  ['inventory_hostnames', { variables: [['groups']] }],
];

const plugins = new Map(
  rows.flatMap(([names, plugin]) => names.split(' ').map((name) => [name, plugin] as const)),
);

/** The lookups of these collections take their options from arguments, files and the environment. */
const ofVendor = /^(?:kubernetes\.core|amazon\.aws|azure\.azcollection)\./;

/** `name` may start with its collection. */
export function describeLookup(name: string): LookupPlugin {
  const store = findSecretStore(name);
  if (store)
    return {
      variables: store.variables.map((setting) => [setting]),
      ...(store.readsFiles && { files: 'any' }),
    };
  const plugin = plugins.get(name.replace(/^(?:ansible|community)\.\w+\./, ''));
  return plugin ?? { variables: ofVendor.test(name) ? [] : 'unknown', files: 'any' };
}

/** Only a text that matches can pick a variable by a name that it does not spell out. */
export const picksVariables = /["'.](?:vars|varnames|merge_variables)["']|\bvars *(?:\[|\.get)/;
