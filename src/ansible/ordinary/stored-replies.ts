/**
 * Saves starting Ansible if it has answered about the same inputs: for the other side of a `diff`, or for an earlier
 * command. Only the driver's reply is reused. All our own checks run again on it.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { openFiles, type Files } from '../files/files.js';
import { askAnsible, type AnsibleAnswer, type Reply, type OrdinaryRequest } from './ask-ansible.js';
import { digestInputs, digestInstallation, type Inputs } from './digest-inputs.js';
import { openReplyStore, type ReplyStore } from './reply-store.js';

type Asked = Promise<Outcome<AnsibleAnswer>>;

/** Enough for all hosts of a small project, and a tenth of what it takes to start Ansible. */
const spareSeconds = 0.05;

/** The last question about each list of sources. */
const latest = oncePerObject(
  (_texts: Files['texts']) => new Map<string, { digest: string; asked: Asked }>(),
);

/** `request` must have no password, and run no sources. */
export function askOrReplay(files: Files, request: OrdinaryRequest, inputs: Inputs): Asked {
  const key = JSON.stringify([request.sources, request.hosts]);
  const earlier = latest(files.texts).get(key);
  const asked =
    earlier?.digest === inputs.digest
      ? earlier.asked.then(({ value: { reply } }) => askAnsible(files, request, reply && { reply }))
      : askUnlessStored(files, request, inputs);
  latest(files.texts).set(key, { digest: inputs.digest, asked });
  return asked;
}

async function askUnlessStored(files: Files, request: OrdinaryRequest, inputs: Inputs): Asked {
  const scope = { sources: request.sources, files: inputs.readFiles };
  const store = await openReplyStore(files.machine, scope);
  const installation =
    store && files.keepForAll(digestInstallation, '', () => digestInstallation(store.system));
  if (store === undefined || installation === undefined) return await askAnsible(files, request);
  const { hosts: asked = [] } = request;
  const keyOf = (names: readonly string[]): string =>
    JSON.stringify([installation, inputs.digest, names]);
  for (const key of new Set([keyOf([]), keyOf(asked)])) {
    const text = store.read(key);
    const reply = text === undefined ? undefined : narrow(JSON.parse(text) as Reply, asked);
    if (reply !== undefined) return await askAnsible(files, request, { reply });
  }
  const answer = await askAnsible(files, request, { spareSeconds });
  const { reply } = answer.value;
  if (reply !== undefined && mayStore(store, files, request, inputs)) {
    const { spare, hosts } = reply.result;
    const servesOthers = spare !== undefined || hosts.every(([, finals]) => finals !== null);
    store.write(keyOf(servesOthers ? [] : asked), JSON.stringify(reply));
  }
  return answer;
}

/** The reply to a question about some hosts, if this one holds it. If no name is a host, the question is about all. */
function narrow(reply: Reply, asked: readonly string[]): Reply | undefined {
  const { hosts, spare = [] } = reply.result;
  const listed = hosts.filter(([name]) => asked.includes(name));
  const isNeeded = (name: string): boolean => listed.length === 0 || asked.includes(name);
  if (hosts.every(([name, own]) => isNeeded(name) === (own !== null))) return reply;
  const finals = new Map(spare.filter(([name]) => isNeeded(name)));
  if (finals.size < (listed.length > 0 ? listed : hosts).length) return undefined;
  const narrowed = hosts.map(([name]) => [name, finals.get(name) ?? null] as const);
  return { ...reply, result: { ...reply.result, hosts: narrowed } };
}

function mayStore(
  store: ReplyStore,
  files: Files,
  request: OrdinaryRequest,
  { digest, readFiles }: Inputs,
): boolean {
  const hasSecrets = Object.values(request.standIns ?? {}).some(
    ({ values }) => values !== undefined,
  );
  if (!store.accepts({ files: readFiles, hasSecrets, isVolatile: false })) return false;
  if (files.revision !== undefined) return true;
  // A file may have changed while Ansible was reading.
  const now = openFiles(store.system);
  const config = files.config().file?.path;
  return digestInputs(now.withConfig(config), request)?.digest === digest;
}
