# Uses the runner's own Node.js and installs the program in its temporary folder, so that the PATH,
# the environment and the checkout stay as they are for later steps. See docs/guides/ci.md.
name: inventory-script
description: Check the Ansible inventories that a change affects, and comment on what changes for their hosts
inputs:
  file:
    description: inventories, or folders that contain them, one on each line; each environment in a folder is checked on its own, and ordinary inventories that it names as files are merged into one
    default: .
  playbook:
    description: playbooks, one on each line; lint then uses all variables of their plays and roles, and the comment compares only these
    default: ""
  all-playbooks:
    description: set to true to compare all playbooks in the comment, even if playbook names some
    default: "false"
  files:
    description: set to true to show in the comment how the files that the plays write change on each host
    default: "false"
  tasks:
    description: set to true to show in the comment the arguments of the tasks and the lines of the files that change on each host
    default: "false"
  fail-on:
    description: by default, a request fails the job if a playbook, task or file newly and certainly fails; failure also fails it if the request cannot be compared, warning also for what is new and probably a mistake, and none turns this off
    default: ""
  without-hosts:
    description: set to true where the hosts are not in Git; lint then checks all else, and the comment and the gate accept a review of any host of each group, with no warning, and no comment without changes
    default: "false"
  extra-vars:
    description: the values of -e for lint and the comment, one on each line, as KEY=VALUE, JSON, YAML or @FILE
    default: ""
  requirements:
    description: files such as requirements.yml, one on each line, or auto for those in Git; their roles and collections are installed to be read, and never run
    default: ""
  checks:
    description: any of validate, lint, format and doctor, separated by spaces
    default: validate
  strict:
    description: set to true to treat warnings as errors
    default: "false"
  base:
    description: only check what changed since this revision; defaults to the target of a pull request; none checks everything
    default: ""
  comment:
    description: set to true to keep one comment on the pull request that shows what changes for Ansible
    default: "false"
  token:
    description: the token for that comment
    default: ${{ github.token }}
  sarif:
    description: also write the diagnostics of all inventories to this file, for github/codeql-action/upload-sarif
    default: ""
  report:
    description: also write HTML reports of all inventories to this folder
    default: ""
outputs:
  program:
    description: the path of inventory-script, for later steps
    value: ${{ steps.locate.outputs.folder }}/bin/inventory-script
runs:
  using: composite
  steps:
    - id: locate
      shell: bash
      run: node "$GITHUB_ACTION_PATH/scripts/action/install.mjs" locate "$RUNNER_TEMP" >> "$GITHUB_OUTPUT"
    - id: cache
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.locate.outputs.folder }}
        key: ${{ steps.locate.outputs.key }}
    - if: steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: node "$GITHUB_ACTION_PATH/scripts/action/install.mjs" install "$RUNNER_TEMP"
    # Saved before the checks, so that a failed run fills the cache too.
    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        path: ${{ steps.locate.outputs.folder }}
        key: ${{ steps.locate.outputs.key }}
    - shell: bash
      env:
        FOLDER: ${{ steps.locate.outputs.folder }}
        INPUT_FILE: ${{ inputs.file }}
        INPUT_PLAYBOOK: ${{ inputs.playbook }}
        INPUT_ALL_PLAYBOOKS: ${{ inputs.all-playbooks }}
        INPUT_FILES: ${{ inputs.files }}
        INPUT_TASKS: ${{ inputs.tasks }}
        INPUT_FAIL_ON: ${{ inputs.fail-on }}
        INPUT_WITHOUT_HOSTS: ${{ inputs.without-hosts }}
        INPUT_EXTRA_VARS: ${{ inputs.extra-vars }}
        INPUT_REQUIREMENTS: ${{ inputs.requirements }}
        INPUT_CHECKS: ${{ inputs.checks }}
        INPUT_STRICT: ${{ inputs.strict }}
        INPUT_BASE: ${{ inputs.base }}
        INPUT_COMMENT: ${{ inputs.comment }}
        INPUT_TOKEN: ${{ inputs.token }}
        INPUT_SARIF: ${{ inputs.sarif }}
        INPUT_REPORT: ${{ inputs.report }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
      # Only this step sees the Ansible that it installs. The program wraps private functions of Ansible, so the
      # version stops at the newest that its tests have passed.
      run: |
        if ! command -v ansible-inventory > /dev/null && node "$FOLDER/scripts/action/needs-ansible.mjs"; then
          ansible="$RUNNER_TEMP/inventory-script-ansible"
          python3 -m venv "$ansible" && "$ansible/bin/pip" install --quiet --no-cache-dir 'ansible-core<2.23' ||
            echo "::warning::ansible-core could not be installed"
          PATH="$PATH:$ansible/bin"
        fi
        node "$FOLDER/scripts/action/check.mjs"
