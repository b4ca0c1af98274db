/**
 * Lists the module options, keywords and variables that Ansible reads as booleans, so that `diff` does not report
 * `become: yes` → `become: "yes"` as a change. Anywhere else the two differ, because Ansible turns the boolean into
 * the text `True`. A name that is missing here only causes a needless line in a review; it never hides a change.
 */

/** These are booleans in every module of ansible-core 2.22 that has them. */
const ofCore = `
  accept_hostkey accept_newhostkey aggregate allow-downgrade allow-downgrades allow-unauthenticated
  allow_change_held_packages allow_downgrade allow_downgrade_to_insecure allow_downgrades allow_duplicates
  allow_insecure allow_unauthenticated allow_weak allowerasing append append_newline armor auto_install_module_deps
  autoclean autoremove backrefs backup bare best break_system_packages bugfix by_hash cacheable cacheonly
  chain_management check_date check_valid_until checkout clean clone countme create create_home createhome
  daemon-reexec daemon-reload daemon_reexec daemon_reload daemonize decompress decrypt disable_gpg_check disabled
  download_only editable enabled enablegroups exact_mode expand_argument_vars expire-cache fail_key fail_on_autoremove
  fail_on_missing firstmatch flat flush follow force force_apt_get force_basic_auth generate_ssh_key get_attributes
  get_mime get_selinux_context gpgcheck hash_host hidden ignore_hidden ignore_unknown_extensions in_place
  include_aggregate_mounts install-recommends install_python_apt install_python_debian install_recommends
  install_weak_deps keep_newer list_files local_follow lstrip_blocks masked mime mime-type mime_type module_hotfixes
  move_home no_block nobest non_unique numeric only_upgrade parallel password_lock pdiffs per_host prepend_newline
  proxy_use_default_credential public purge quiet read_whole_file recurse recursive remote_src remove repo_gpgcheck
  rescuable return_content rolespec_validate s3_enabled single_branch skip_broken skip_if_unavailable sslverify
  stdin_add_newline strip_empty_ends switch system track_submodules trim_blocks trusted unsafe_writes unseen update
  update-cache update_cache update_only use_default_credential use_gssapi use_netrc use_proxy use_regex validate_certs
  validate_checksum verify_commit virtualenv_site_packages`;

/** These are booleans in the common modules of other collections, such as `ufw`, `sysctl`, `mysql_user` and `docker_container`. */
const ofCollections = `
  account_disabled account_locked active admin_option allow_no_value allow_vendor_change apcu_autoloader append_privs
  appends archive assume_yes attachable auto_import_keys auto_remove available binary boot check_implicit_admin ci
  classic classmap_authoritative clean_deps cleanup column_case_sensitive compress config_only
  config_overrides_defaults copy_links dangerous delay_updates delete desktop_interact detach dirs disable_recommends
  enable_ipv4 enable_ipv6 encrypted env_shebang exclusive existing_only fail_on_role fail_on_user
  failure_actions_on_non_crash_failure force_absent force_archive force_context force_dependent_services force_formula
  force_kill force_resolution force_source force_tag forcekill forward global_command grant_option hex_blob host_all
  icmp_block_inversion ignore_build_events ignore_configcheck ignore_platform_reqs ignore_scripts ignore_selinux_state
  ignore_spaces ignore_whitespace ignoreerrors immediate include_dependencies include_doc include_injected
  include_management_tools include_sub_features incremental ingress init install_apps install_deps interactive
  internal keep_volumes locked log manage_dir masquerade modify_inactive_option networks_cli_compatible no_bin_links
  no_cache no_dependencies no_dev no_extra_spaces no_optional no_password_changes no_plugins no_scripts noexec
  nopassword norc offline oldpackage oom_killer optimize_autoloader opts_no_log output_logs partial password_expired
  password_never_expires paused permanent perms persistent pipefail pre_release prefer_dist prefer_source privileged
  production publish_all_ports push pvresize quick quote_configuration_values read_only reboot refresh reload
  remove_extra_pvs remove_nosave remove_orphans remove_volumes renew_anon_volumes replacefiles reset_pv_uuid
  reset_unspecified_configuration reset_vg_uuid resize resizefs restart restrict_config_file route set_remote_user
  setenv shrink simple_errors single_transaction skip_lock_tables skip_optional skip_post_errors sql_log_bin
  ssh_connection_multiplexing stop_before_removing subtract_privs sysctl_set system_site_packages times trust_input
  tty unsafe_login_password unsafe_perm update_homebrew upgrade_all use_max use_min use_nfsv4_acls use_shell
  use_ssh_args user_cannot_change_password user_install verify_host wait warn_mpm_absent`;

/** `state` is either a boolean, as in `seboolean`, or one of some words, to which Ansible maps a boolean. */
const withChoices = 'state';

/** The keywords of plays and tasks, and the variables that Ansible reads as booleans. */
const ofAnsible = `
  any_errors_fatal become check_mode delegate_facts diff force_handlers gather_facts ignore_errors ignore_unreachable
  no_log run_once ansible_become ansible_host_key_checking ansible_pipelining ansible_ssh_host_key_checking
  ansible_ssh_pipelining ansible_ssh_use_tty ansible_httpapi_use_ssl ansible_httpapi_validate_certs`;

const options = new Set(`${ofCore} ${ofCollections} ${withChoices}`.trim().split(/\s+/));
const keywords = new Set(ofAnsible.trim().split(/\s+/));

export function isBooleanOption(name: string): boolean {
  return options.has(name);
}

export function isBooleanKeyword(name: string): boolean {
  return keywords.has(name);
}
