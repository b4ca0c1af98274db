/**
 * Completes expressions and templates: variables, keys after `.`, filters after `|` and tests after
 * `is`. Inside a string in a comparison, suggests the other operand's possible values.
 */
import { builtInVariables } from '../../inventory/expr/built-in-variables.js';
import { comparedNames, type ComparedName } from '../../inventory/expr/compared-names.js';
import type { JinjaForm, ValueKeys } from '../../formats/jinja/scan-jinja.js';
import { serviceGroup, variableName } from '../../inventory/model/safe-name.js';
import { sshVariables } from '../../inventory/model/transport-names.js';
import { declaredTypeAt, listedStrings } from '../../inventory/types/type-at.js';
import { ansibleVariables } from '../language/ansible-variables.js';
import { candidate, matches, type Candidate, type CompletionContext } from './candidate.js';
import { groups, hostNames, names } from './complete-names.js';
import { takesReference } from './complete-reference.js';
import { keyOffers, type KeyOffer } from './complete-variables.js';
import { pluginDescriptions } from '../language/descriptions.js';
import { findCursor, followsOperand, placeholder, type JinjaCode } from './jinja-cursor.js';
import { assignedStrings } from './variable-names.js';
import type { CompletionTarget } from './completion-target.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** Returns undefined unless the cursor is in an expression or in the code part of a template. */
export function completeExpression(
  context: CompletionContext,
  target: CompletionTarget,
  fileText: string,
): readonly Candidate[] | undefined {
  const form = formAt(context, target, fileText);
  if (form === undefined) return undefined;
  const { before, word, quote } = target;
  const after = word.slice(before.length);
  const code = findCursor(unescaped(before + placeholder + after, quote), form);
  if (code === undefined) return undefined;
  const { token } = code;
  const isString = token.kind === 'string';
  const typed = token.text.slice(isString ? 1 : 0, token.text.indexOf(placeholder));
  const [rest = ''] = (isString ? /^[\w.-]*/ : /^\w*/).exec(after) ?? [];
  const cursor = target.start + before.length;
  const wordTarget = {
    ...target,
    before: typed,
    start: cursor - typed.length,
    end: cursor + rest.length,
  };
  if (isString) return stringCandidates(context, wordTarget, code);
  if (token.kind === 'filter' || token.kind === 'test')
    return pluginDescriptions(token.kind).map(({ name, signature, description }) =>
      candidate(wordTarget, 'function', name, { detail: signature, documentation: description }),
    );
  if (token.keys === undefined || token.kind === 'number' || followsOperand(code)) return [];
  return readableKeys(context, token.keys)
    .filter(({ label }) => /^[A-Za-z_]\w*$/.test(label))
    .map((offer) => candidate(wordTarget, 'variable', offer.label, offer));
}

function formAt(
  { located: { draft } }: CompletionContext,
  target: CompletionTarget,
  fileText: string,
): JinjaForm | undefined {
  const { path, slot } = target;
  if (slot !== 'value') return undefined;
  const isAt = (...steps: readonly (string | number)[]): boolean =>
    draft.kind === 'inventory' && matches(path, ['ansible', ...steps]);
  if (isAt('compose', '*') || isAt('groups', '*') || isAt('keyed_groups', 0, 'key'))
    return 'expression';
  const isTemplate =
    isAt('keyed_groups', 0, 'parent_group') ||
    (path[0] !== 'exports' && takesReference(draft.kind, target, fileText));
  return isTemplate ? 'template' : undefined;
}

function unescaped(text: string, quote: CompletionTarget['quote']): string {
  if (quote === undefined) return text;
  return text.replaceAll(quote === '"' ? '\\"' : "''", quote);
}

/** Returns the candidates for the last key in `keys`. */
function readableKeys(context: CompletionContext, keys: ValueKeys): readonly KeyOffer[] {
  const ansible = context.located.analysis.definitions[0]?.ansible;
  if (keys.length === 0 || ansible === undefined) return [];
  if (keys.length > 1) return keyOffers(context, keys.slice(0, -1));
  const offers = [
    ...[...sshVariables.values(), 'ansible_connection'].map((label) => ({
      label,
      documentation: ansibleVariables.get(label)?.description,
      rank: 3,
    })),
    ...[...builtInVariables].map(([label, documentation]) => ({ label, documentation, rank: 2 })),
    ...ansible.compose.map(({ name }) => ({ label: name, detail: 'composed', rank: 1 })),
    ...keyOffers(context, []).map((offer) => ({
      ...offer,
      label: variableName(offer.label, ansible),
    })),
  ];
  return lastOfEach(offers, (offer) => offer.label);
}

function stringCandidates(
  context: CompletionContext,
  target: CompletionTarget,
  code: JinjaCode,
): readonly Candidate[] {
  const { analysis } = context.located;
  const subject = subjectOf(code);
  if (subject === undefined)
    return readableKeys(context, code.token.keys ?? []).map((offer) =>
      candidate(target, 'variable', offer.label, offer),
    );
  const { kind, keys } = subject;
  switch (kind) {
    case 'tag':
    case 'service':
      return names(analysis, kind).map(({ name, ...texts }) =>
        candidate(target, kind, name, texts),
      );
    case 'host':
      return hostNames(analysis, target.before).map((name) => candidate(target, kind, name));
    case 'group': {
      const services =
        analysis.definitions[0]?.ansible.serviceGroups === true ? names(analysis, 'service') : [];
      return [
        ...groups(analysis, target).filter(
          (group) => group.kind === 'tag' || code.form === 'template',
        ),
        ...services.map(({ name }) =>
          candidate(target, 'service', serviceGroup(name), { detail: `the service ${name}` }),
        ),
      ];
    }
    case 'value': {
      const type = declaredTypeAt(analysis.declarations?.variables.variables ?? [], keys);
      return (listedStrings(type) ?? assignedStrings(analysis, keys))
        .filter((value) => /^[^"'\\{\n]{1,80}$/.test(value))
        .map((value) => candidate(target, 'value', value));
    }
  }
}

/**
 * Finds what the string at the cursor is compared with. Tries likely endings for incomplete code.
 */
function subjectOf({ text, form, token }: JinjaCode): ComparedName | undefined {
  const [quote = ''] = token.text;
  const head = text.slice(0, token.start);
  const closed = head + quote + placeholder + quote;
  const tail = text.slice(text.indexOf(placeholder) + placeholder.length);
  const endings = [tail, '', ']', ')', '])', '))'];
  if (/(?:^|\b(?:and|or|not|if))[\s(]*$/.test(head) && text.slice(token.end).trim() === '')
    endings.push(' in inventory_tags');
  return [text, ...endings.map((ending) => closed + ending)]
    .flatMap((value) => {
      const source = { path: '', name: '', text: value };
      return comparedNames({ value, span: { source, start: 0, end: value.length } }, form);
    })
    .find(({ name }) => name.includes(placeholder));
}
