/** The driver encodes a value that hosts share once, and sends it once. */
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, projectRoot, quietly } from '../../support/ansible.js';

const source = join(projectRoot, 'packages/driver/lib/inventory_script_driver/shared_json.py');

/** Returns whether each host got the right text, and the names that each call of the encoder saw. */
async function encode(hosts: string) {
  const script = `
import json, runpy
calls = []
def to_json(data):
    calls.append(list(map(str, data)))
    return json.dumps({str(key): value for key, value in data.items()})
shared = {"a": {"b": [1, 2.0, None]}, 'c": ': '}, "x": \\u00e4', "d": 10**30}
encoder = runpy.run_path(${JSON.stringify(source)})["SharedJson"](to_json)
def decode(ranges):
    members = list(encoder.members)
    return [(name, json.loads(text)) for start, end in ranges for name, text in members[start:end]]
right = [decode(encoder.encode(host)) == list({str(k): v for k, v in host.items()}.items()) for host in ${hosts}]
print(json.dumps({"isRight": all(right), "calls": calls, "kept": len(encoder.numbers), "sent": len(encoder.members)}))`;
  const [ansible] = await ansibleVersions();
  if (ansible === undefined) throw new Error('no ansible-core');
  return JSON.parse(await quietly(ansible, 'python', ['-c', script])) as {
    isRight: boolean;
    calls: string[][];
    kept: number;
    sent: number;
  };
}

describe("the JSON of hosts' variables", () => {
  it('keeps the order of names, and encodes only what no earlier host had', async () => {
    const hosts = `[shared, {}, {**shared, "a": [3], "e": 4}, {"f": "x", **shared}, shared]`;
    expect(await encode(hosts)).to.deep.include({
      isRight: true,
      calls: [['a', 'c": ', 'd'], ['a', 'e'], ['f']],
      sent: 6,
    });
  });

  it('is right if two names have the same text', async () => {
    expect(await encode(`[{1: "a", "1": "b", **shared}] * 2`)).to.include({ isRight: true });
  });

  it('does not keep the values of many hosts, nor take a new value for one that was freed', async () => {
    const { isRight, kept } = await encode(
      `({**shared, **{f"v{n}": [host, n] for n in range(100)}} for host in range(250))`,
    );
    expect(isRight).to.equal(true);
    expect(kept).to.be.below(21_000);
  });
});
