/**
 * The variables that tell Ansible how to reach a host and run tasks on it, for finding misspelled ones.
 * A valid name that is one edit away from one of these must be listed too, or it counts as misspelled.
 */
import { connectionPlugins, type PluginVariables } from '../../inventory/model/connection.js';

/** The common settings for privileges, interpreters, Windows and network devices, without their prefix. */
const otherSettings: readonly string[] = (
  'connection timeout pipelining ssh_pipelining ssh_retries ssh_transfer_method scp_extra_args sftp_extra_args ' +
  'become become_method become_user become_pass become_password become_exe become_flags sudo_pass ' +
  'python_interpreter jython_interpreter shell_type shell_executable remote_tmp ' +
  'winrm_transport winrm_scheme winrm_server_cert_validation psrp_auth psrp_protocol psrp_cert_validation ' +
  'network_os command_timeout httpapi_port httpapi_use_ssl httpapi_validate_certs'
).split(' ');

export const settingNames: ReadonlySet<string> = new Set([
  ...Object.values<PluginVariables>(connectionPlugins).flatMap((plugin) =>
    Object.values(plugin).flat(),
  ),
  ...otherSettings.map((name) => `ansible_${name}`),
]);
