/**
 * Real sources of hosts for tests and benchmarks: Ansible with the `aws_ec2` plugin, moto as its EC2 on
 * loopback, and OpenTofu.
 */
import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { buildFolder, cacheRoot } from './cache-folder.mjs';
import { programOnPath } from './on-path.mjs';
import { run } from './pip-install.mjs';
import { findMoto, startMoto } from './s3-server.mjs';

const requirements = ['moto[ec2]>=5.1.5,<6', 'flask', 'flask-cors', 'boto3', 'ansible'];

/** The installation, with a folder `programs` that has Ansible's commands and `python`. */
export async function findEc2Tools() {
  const install = await findMoto('aws-ec2', requirements);
  const { kind, folder, python } = install;
  const programs = join(folder, 'programs');
  // The scripts that pip writes name the temporary folder in which the installation was built.
  const start =
    kind === 'venv'
      ? `exec '${join(folder, 'bin', 'python')}'`
      : `PYTHONPATH="\${PYTHONPATH:+$PYTHONPATH:}"'${folder}' exec '${python}'`;
  await mkdir(programs, { recursive: true });
  for (const name of ['python', 'ansible-inventory', 'ansible-playbook']) {
    const script = name === 'python' ? '' : `'${join(folder, 'bin', name)}' `;
    await writeFile(join(programs, name), `#!/bin/sh\n${start} ${script}"$@"\n`, { mode: 0o755 });
  }
  return { ...install, programs };
}

const launch = `
import boto3, json, sys
ec2 = boto3.client('ec2')
for count, tags in json.load(sys.stdin):
    labels = [{'Key': key, 'Value': value} for key, value in tags.items()]
    answer = ec2.run_instances(ImageId='ami-12c6146b', MinCount=count, MaxCount=count,
                               TagSpecifications=[{'ResourceType': 'instance', 'Tags': labels}])
    for instance in answer['Instances']:
        print(instance['InstanceId'])
`;

/** moto creates an account when a role in it is assumed. */
const accounts = `
import boto3, sys
with open(sys.argv[1], 'w') as file:
    for number, profile in enumerate(sys.argv[2:], 1):
        role = f'arn:aws:iam::{str(number) * 12}:role/test'
        login = boto3.client('sts').assume_role(RoleArn=role, RoleSessionName='test')['Credentials']
        keys = dict(aws_access_key_id=login['AccessKeyId'], aws_secret_access_key=login['SecretAccessKey'],
                    aws_session_token=login['SessionToken'])
        print(f'[{profile}]', *(f'{key} = {value}' for key, value in keys.items()), sep='\\n', file=file)
        labels = [{'ResourceType': 'instance', 'Tags': [{'Key': 'Role', 'Value': 'web'}]}]
        answer = boto3.client('ec2', **keys).run_instances(ImageId='ami-12c6146b', MinCount=1, MaxCount=1,
                                                           TagSpecifications=labels)
        print(answer['Instances'][0]['InstanceId'])
`;

/**
 * Starts an empty EC2. With `env`, boto3 knows no other endpoint and no real credentials. moto
 * invents addresses that look public: nothing may connect to them.
 */
export async function startEc2() {
  const install = await findEc2Tools();
  const { url, stop } = await startMoto(install);
  const env = {
    PATH: [install.programs, process.env.PATH].join(delimiter),
    AWS_ENDPOINT_URL: url,
    AWS_ACCESS_KEY_ID: 'dummy',
    AWS_SECRET_ACCESS_KEY: 'dummy',
    AWS_DEFAULT_REGION: 'us-east-1',
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_CONFIG_FILE: '/dev/null',
    AWS_SHARED_CREDENTIALS_FILE: '/dev/null',
    LC_ALL: 'C.UTF-8',
  };
  const runLaunch = async (args, input) => {
    const result = await run(join(install.programs, 'python'), ['-c', ...args], { env, input });
    if (result.code !== 0) throw new Error(`cannot launch instances in moto: ${result.stderr}`);
    return result.stdout.trim().split('\n');
  };
  return {
    url,
    env,
    stop,
    /** Takes pairs of a count and labels, and returns the IDs of the new instances. */
    launchInstances: (groups) => runLaunch([launch], JSON.stringify(groups)),
    /** Writes a file of credentials, and returns the ID of one web server in each profile's account. */
    createAccounts: (file, profiles) => runLaunch([accounts, file, ...profiles]),
  };
}

/** The path of `tofu`: from the PATH, or installed from conda-forge. Rejects if neither works. */
export async function findTofu() {
  const folder = join(cacheRoot, 'opentofu');
  const installed = join(folder, 'bin', 'tofu');
  const tofu = existsSync(installed) ? installed : programOnPath('tofu');
  if (tofu !== undefined) return tofu;
  const conda = programOnPath('micromamba') ?? programOnPath('conda');
  if (conda === undefined) throw new Error('install `tofu`, or `micromamba` to have it installed');
  process.stderr.write('opentofu: installing into .cache/opentofu …\n');
  const build = async (staging) => {
    await rm(staging, { recursive: true });
    const channel = ['--override-channels', '-c', 'conda-forge'];
    const { code, stderr } = await run(conda, [
      'create',
      '-y',
      '-p',
      staging,
      ...channel,
      'opentofu',
    ]);
    if (code !== 0) throw new Error(`cannot install OpenTofu: ${stderr.slice(-500)}`);
  };
  await buildFolder(folder, build, () => existsSync(installed));
  return installed;
}
