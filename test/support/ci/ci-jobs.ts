/** Reads the definitions of jobs for GitHub and GitLab, and fills in their inputs. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { parseAllDocuments } from 'yaml';
import { projectRoot } from '../ansible.js';
import { testRepository } from '../repository.js';

export type Values = Readonly<Record<string, string>>;
export type Inputs = Readonly<Record<string, { readonly default?: string }>>;
export interface Step {
  readonly id?: string;
  readonly uses?: string;
  readonly run?: string;
  readonly env?: Values;
  readonly with?: Values;
}
export interface JobResult {
  readonly exitCode: number;
  readonly log: string;
}

export const textOf = (...path: string[]): string => readFileSync(join(...path), 'utf8');
export const documentsOf = (name: string): unknown[] =>
  [...parseAllDocuments(textOf(projectRoot, name), { schema: 'failsafe' })].map(
    (document): unknown => document.toJS(),
  );

/** Replaces the expressions of GitHub and GitLab, which must all be known. */
export function expand(templates: Values, values: Values): Values {
  const expanded = (text: string): string =>
    text.replace(/\$[{[]{2} (\S+) [}\]]{2}/g, (_, name: string) =>
      expanded(values[name] ?? expect.fail(`unknown ${name}`)),
    );
  return Object.fromEntries(
    Object.entries(templates).map(([name, text]) => [name, expanded(text)]),
  );
}

export function inputValues(inputs: Inputs, values: Values): Values {
  expect(inputs).to.include.keys(Object.keys(values));
  return Object.fromEntries(
    Object.entries(inputs).map(([name, input]) => [
      `inputs.${name}`,
      values[name] ?? input.default ?? '',
    ]),
  );
}

/** The template for GitLab, and a repository from which its job can install the program. */
export function prepareGitlabJob() {
  const sources = testRepository();
  for (const path of ['bin', 'scripts/action'])
    cpSync(join(projectRoot, path), join(sources.root, path), { recursive: true });
  sources.commit({});
  const [{ spec }, { 'inventory-script': job }] = documentsOf('templates/gitlab.yml') as [
    { spec: { inputs: Inputs } },
    { 'inventory-script': { variables: Values; script: string[] } },
  ];
  return { sources, spec, job };
}
