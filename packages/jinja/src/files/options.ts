/** Jinja's options, as a task or the `#jinja2:` line of a template sets them. Throws `JinjaError`. */
import { failWithSafeMessage } from '../error.js';
import { usualDelimiters, type Layout } from '../split-template.js';

/** Maps the name of an option, such as `trim_blocks`, to its value. That is undefined if only a run knows it. */
export type TemplateOptions = ReadonlyMap<string, string | boolean | undefined>;

/** Whether an argument of the action or lookup `template` changes how the template is read. */
export function isTemplateOption(name: string): boolean {
  return Object.hasOwn(usualDelimiters, name) || name === 'trim_blocks' || name === 'lstrip_blocks';
}

export function applyOptions(given: Layout, options: TemplateOptions): Layout {
  let layout = given;
  for (const [name, value] of options) {
    if (!isTemplateOption(name))
      failWithSafeMessage('unsupported', `the option \`${name}\` is not supported`);
    if (value === undefined || value === '')
      failWithSafeMessage('unsupported', `the value of the option \`${name}\` is not known`);
    // Only old versions of Ansible accept a flag in quotes, and for them every such text is true.
    if (name === 'trim_blocks') layout = { ...layout, trimsBlocks: value !== false };
    else if (name === 'lstrip_blocks') layout = { ...layout, stripsBlocks: value !== false };
    else {
      const delimiters = { ...usualDelimiters, ...layout.delimiters, [name]: String(value) };
      layout = { ...layout, delimiters };
    }
  }
  return layout;
}

/** Reads the text after `#jinja2:`, such as `trim_blocks: False, variable_start_string: '[%'`. */
export function readHeader(header: string): TemplateOptions {
  const settings = header.split(',').map((setting) => setting.trim());
  return new Map(settings.filter(Boolean).map(readSetting));
}

function readSetting(setting: string): readonly [string, string | boolean | undefined] {
  const [, name, value = ''] = /^(\w+)\s*:(.*)$/.exec(setting) ?? [];
  if (name === undefined) failWithSafeMessage('unsupported', 'its `#jinja2:` line cannot be read');
  const [, flag, , text] = /^(?:(True|False)|(["'])([^\\]*)\2)$/.exec(value.trim()) ?? [];
  return [name, flag === undefined ? text : flag === 'True'];
}
