/** Whenever the quick reader returns a tree, the full parser returns the same nodes and spans. */
import { expect } from 'chai';
import { agrees, values } from '../../support/quick-read.js';

const shapes: readonly ((value: string) => string)[] = [
  (value) => `k: ${value}\n`,
  (value) => `k: ${value}`,
  (value) => `k:\n  j: ${value}\n  l: m\n`,
  (value) => `k:\n- ${value}\n- x\nz: 1\n`,
  (value) => `k:\n  - ${value}\n  - x\n`,
  (value) => `k:\n  - a: ${value}\n    b: c\n  - d: e\n`,
  (value) => `k: ${value}\n  more\n`,
  (value) => `k: ${value}\n# c\nz: y\n`,
  (value) => `k: [${value}, z]\n`,
  (value) => `k: {a: ${value}, z: y}\n`,
  (value) => `${value}: k\nz: y\n`,
  (value) => `k:   ${value}   \n\n\nz:\n`,
  (value) => `k:\n\n  # c\n    j: ${value}\n`,
  (value) => `k:\n  a:\n    b: ${value}\n   c: d\n`,
  (value) => `k:\n  a: ${value}\n b: c\n`,
  (value) => `k: ${value}\nk: again\n`,
  (value) => `---\nk: ${value}\n`,
  (value) => ` k: ${value}\n`,
  (value) => `k: ${value}\r\n`,
  (value) => `k: [\n  ${value},\n  z\n]\n`,
  (value) => `k: [\n  ${value},\n  z,\n  ]\nz: 1\n`,
  (value) => `k: [x,\n${value}]\n`,
  (value) => `k: {\n  a: ${value}\n}\nz: y\n`,
  (value) => `k:\n  j: {\n    a: ${value}, # c\n    # d\n\n    b: [x]\n  }\n  l: m\n`,
  (value) => `k:\n  j: {a: ${value},\n  b: 1}\n`,
  (value) => `k:\n  - {a: ${value},\n     b: [x,\n   1]}\n  - y\n`,
  (value) => `k:\n  - [${value}\n  ]\n`,
  (value) => `k: {a:\n  ${value}}\n`,
  (value) => `{"k": ${value}, "z": 1}\n`,
  (value) => `{"k":${value},"z":[1,"a"]}`,
  (value) => `{\n  "k": [\n    ${value}\n  ],\n  "z": {}\n}\n`,
  (value) => `{k: ${value}} # c\n`,
  (value) => `{k: ${value}}#c\n`,
  (value) => `{k: ${value}}\nz: 1\n`,
  (value) => ` {k: ${value}}\n`,
  (value) => `# c\n--- # d\nk: ${value}\n`,
  (value) => `# c\n---\n{k: ${value}}\n`,
  (value) => `k: [${value}]]\n`,
  (value) => `k: [${value}] x\n`,
  (value) => `k: {${value}: x, z: y}\n`,
  (value) => `k: {a: ${value}#c\n  }\n`,
];

/** Block scalars below a key at column 0 and deeper. */
const blocks = [
  'a: |\n  x\n  y\nb: 1\n',
  'a: |-\n  x\n\n   y\n\n\nb: 1\n',
  'a:\n  - |\n    x\n  - y\n',
  'a: |\n  x\n  # c\n# d\nb: 1\n',
  'a: |   # c\n  x\nb: 1\n',
  'a: |\n\n\n  x\nb: 1\n',
  'a: |\n\nb: 1\n',
  'a: |\n  x',
  'a: |\n  x\n',
  'a: |\n  x\n    \nb: 1\n',
  'a: |\n  x\n  \n\nb: 1\n',
  'a:\n  c: |\n    x\n\n    \n    z   \n  d: 1\n',
  'a: |+\n  x\n\nb: 1\n',
  'a: |2\n   x\nb: 1\n',
  'a: |\n    x\n  y\nb: 1\n',
  'a:\n  c: |\n  x\n',
  'a:\n  c: |\n x\nb: 1\n',
  'a:\n- |\n x\n- |-\n  y\n',
  'a: |\n   \n  x\nb: 1\n',
  'a:\n  c: |\n    key: [not, flow\n    - "text\n  d: {e: f}\n',
  'a: >\n  x\n  y\n',
  'a: |\n  é \n  日\n\n',
  'a:\n  - b: |\n      x\n    c: d\n',
  'a: |\n  x\n b: 1\n',
  'a: |-\n  x   \n   \nb:\n',
];

describe('the quick reader', () => {
  it('agrees on block scalars', () => {
    expect(blocks.filter((text) => agrees(text) === 'quick').length).to.be.greaterThan(8);
  });

  for (const shape of shapes) {
    it(`agrees in the shape ${JSON.stringify(shape('…'))}`, () => {
      const quick = values.filter((value) => agrees(shape(value)) === 'quick');
      if (/^k: …\n$/.test(shape('…'))) expect(quick.length).to.be.greaterThan(40);
    });
  }
});
