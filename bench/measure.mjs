/** Time and memory of a program and the processes that it starts, such as Ansible and its inventory script. */
import { spawnSync } from 'node:child_process';

/** Python's `resource` module reports the peak memory of the largest process below a child. */
const script = `
import json, resource, subprocess, sys, time
start = time.monotonic()
output = b""
with subprocess.Popen(sys.argv[1:], stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as child:
    while chunk := child.stdout.read1(1 << 16):
        output = (output + chunk[-2000:])[-2000:]
seconds = time.monotonic() - start
usage = resource.getrusage(resource.RUSAGE_CHILDREN)
print(json.dumps({"status": child.returncode, "output": output.decode(errors="replace"),
                  "seconds": seconds, "processorSeconds": usage.ru_utime + usage.ru_stime,
                  "megabytes": usage.ru_maxrss / 1024}))
`;

/**
 * Measures one run: its duration and its processor time in seconds, and the peak memory of its largest process in
 * megabytes. The run must succeed and print `expected`.
 */
export function measure(command, env, expected = '', cwd) {
  const { stdout, stderr } = spawnSync('python3', ['-c', script, ...command], {
    env,
    cwd,
    encoding: 'utf8',
    maxBuffer: 2 ** 24,
  });
  const { status, output, seconds, processorSeconds, megabytes } = JSON.parse(stdout || '{}');
  if (status !== 0 || !output.includes(expected))
    throw new Error(`${command.join(' ')} failed with exit code ${status}: ${output ?? stderr}`);
  return { seconds, processorSeconds, megabytes };
}

/** A command that takes longer than this is measured only once. */
export const maxRepeatedSeconds = 30;

/**
 * Runs the commands in turn, and returns the median time and memory of each over `rounds`. A command that must be prepared
 * before each run is given as a function that returns it.
 */
export function measureInTurn(commands, rounds) {
  const runs = commands.map(() => []);
  for (let round = 0; round < rounds; round++)
    for (const [index, each] of commands.entries()) {
      if (round > 0 && runs[index][0].seconds > maxRepeatedSeconds) continue;
      const { command, env, expected, cwd } = typeof each === 'function' ? each() : each;
      runs[index].push(measure(command, env, expected, cwd));
    }
  const median = (values) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
  return runs.map((run) => ({
    seconds: median(run.map(({ seconds }) => seconds)),
    processorSeconds: median(run.map(({ processorSeconds }) => processorSeconds)),
    megabytes: median(run.map(({ megabytes }) => megabytes)),
  }));
}

/** A Markdown table with a final newline. */
export function table(headings, rows) {
  return [headings, headings.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.join(' | ')} |\n`)
    .join('');
}

/** `1.23 s, 85 MB` */
export function cost({ seconds, megabytes }) {
  return `${seconds.toFixed(2)} s, ${Math.round(megabytes)} MB`;
}
