/** A schema for the SARIF that GitHub accepts, and sample diagnostics. */
import { Ajv } from 'ajv';
import { diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import type { Span } from '../../../src/base/source/source.js';

/**
 * The parts of SARIF 2.1.0 that we use. Required properties must be present, and unknown ones are
 * rejected.
 */
const region = {
  type: 'object',
  additionalProperties: false,
  required: ['startLine'],
  properties: {
    startLine: { type: 'integer', minimum: 1 },
    startColumn: { type: 'integer', minimum: 1 },
    endLine: { type: 'integer', minimum: 1 },
    endColumn: { type: 'integer', minimum: 1 },
  },
};

const message = {
  type: 'object',
  additionalProperties: false,
  required: ['text'],
  properties: { text: { type: 'string' } },
};

const level = { enum: ['none', 'note', 'warning', 'error'] };

const physicalLocation = {
  type: 'object',
  additionalProperties: false,
  required: ['artifactLocation'],
  properties: {
    artifactLocation: {
      type: 'object',
      additionalProperties: false,
      properties: { uri: { type: 'string' } },
    },
    region,
  },
};

const location = {
  type: 'object',
  additionalProperties: false,
  properties: { id: { type: 'integer', minimum: -1 }, physicalLocation, message },
};

const result = {
  type: 'object',
  additionalProperties: false,
  required: ['message'],
  properties: {
    ruleId: { type: 'string' },
    ruleIndex: { type: 'integer', minimum: -1 },
    level,
    message,
    locations: { type: 'array', items: location },
    relatedLocations: { type: 'array', uniqueItems: true, items: location },
    fixes: { type: 'array', items: { type: 'object', required: ['artifactChanges'] } },
  },
};

const rule = {
  type: 'object',
  additionalProperties: false,
  required: ['id'],
  properties: {
    id: { type: 'string' },
    shortDescription: message,
    fullDescription: message,
    help: {
      type: 'object',
      additionalProperties: false,
      required: ['text'],
      properties: { text: { type: 'string' }, markdown: { type: 'string' } },
    },
    helpUri: { type: 'string', pattern: '^(https://|data:text/plain)' },
    defaultConfiguration: { type: 'object', additionalProperties: false, properties: { level } },
  },
};

const driver = {
  type: 'object',
  additionalProperties: false,
  required: ['name'],
  properties: {
    name: { type: 'string' },
    version: { type: 'string' },
    rules: { type: 'array', uniqueItems: true, items: rule },
  },
};

const notification = {
  type: 'object',
  additionalProperties: false,
  required: ['message'],
  properties: { level, message },
};

const invocation = {
  type: 'object',
  additionalProperties: false,
  required: ['executionSuccessful'],
  properties: {
    executionSuccessful: { type: 'boolean' },
    toolExecutionNotifications: { type: 'array', items: notification },
  },
};

const run = {
  type: 'object',
  additionalProperties: false,
  required: ['tool'],
  properties: {
    tool: {
      type: 'object',
      additionalProperties: false,
      required: ['driver'],
      properties: { driver },
    },
    columnKind: { enum: ['utf16CodeUnits', 'unicodeCodePoints'] },
    invocations: { type: 'array', items: invocation },
    results: { type: 'array', items: result },
  },
};

export const isSarif = new Ajv({ strict: false }).compile({
  type: 'object',
  additionalProperties: false,
  required: ['version', 'runs'],
  properties: {
    $schema: { type: 'string' },
    version: { const: '2.1.0' },
    runs: { type: 'array', minItems: 1, items: run },
  },
});

export const spanIn = (text: string, from: string, name = 'inventory.yaml'): Span => ({
  source: { path: `/fleet/${name}`, name, text },
  start: text.indexOf(from),
  end: text.indexOf(from) + from.length,
});

export const unknown = diagnostic(
  'check/unknown-tag',
  spanIn('hosts:\n  - {name: 😀, tags: [ips]}\n', 'ips'),
  'unknown tag `ips` in `tags` of host `😀`',
  {
    help: 'did you mean `isp`?',
    related: [{ span: spanIn('a: 1', 'a', 'more.yaml'), message: '`isp` is here' }],
  },
);

export const warned = diagnostic(
  'check/include-order',
  spanIn('a:\n  b\n', 'a:\n  b'),
  'two lines',
);
