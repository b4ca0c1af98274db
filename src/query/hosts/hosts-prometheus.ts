/**
 * Prints hosts as a Prometheus target file (`file_sd_configs`). Each host is one target with the
 * labels `host` and `tags`, and `environment` if there are several. Its address is `ansible_host`, or else the host name. Tags are
 * surrounded by commas, like lists in other discovery mechanisms.
 */
import { jsonList, jsonObject, type JsonStyle, dataToJson } from '../../inventory/model/json.js';
import type { HostFacts, HostList, HostOmission } from './host-facts.js';

const style: JsonStyle = { unit: '  ', redact: false, markTemplates: false };

/** `port` is added to every target. */
export function prometheusTargets(hosts: readonly HostFacts[], port: number | undefined): HostList {
  const omissions: HostOmission[] = [];
  const groups = hosts.flatMap((host) => {
    const report = (explanation: string): readonly never[] => {
      omissions.push({ host: host.resolved, explanation });
      return [];
    };
    const address = host.connection('address');
    if (address.kind === 'withheld')
      return report(`omitted: the address cannot be shown: ${address.reason}`);
    const location = address.kind === 'text' ? address.text : host.name;
    if (/^$|[\s/\p{Cc}]/u.test(location))
      return report(
        `omitted: ${address.kind === 'text' ? '`ansible_host`' : 'the name'} is not a valid address`,
      );
    const tags = host.tags.filter((tag) => !tag.includes(','));
    if (tags.length < host.tags.length)
      report('listed without the groups whose names contain a comma');
    const labels = {
      host: host.name,
      environment: host.environment,
      tags: tags.length === 0 ? '' : `,${tags.join(',')},`,
    };
    return jsonObject(
      [
        ['targets', `[${JSON.stringify(targetOf(location, port))}]`],
        ['labels', dataToJson(labels, style, '    ')],
      ],
      style,
      '  ',
    );
  });
  return { text: `${jsonList(groups, style, '')}\n`, omissions };
}

/** IPv6 addresses are put in brackets, because a port may follow. */
function targetOf(address: string, port: number | undefined): string {
  const host = address.includes(':') && !address.startsWith('[') ? `[${address}]` : address;
  return port === undefined ? host : `${host}:${port}`;
}
