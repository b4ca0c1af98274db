# A job for GitLab CI that checks the Ansible inventories that a merge request affects, and all of them in other pipelines.
# It has no `rules`: they would start a second pipeline with only this job, which hides the result of the first.
# See docs/guides/ci.md.
spec:
  inputs:
    repository:
      description: the Git URL of inventory-script
    version:
      description: a tag, branch or commit of that repository
    stage:
      default: test
    image:
      description: an image with Node.js, npm and Git, and with ansible-core, Python or apt for an ordinary inventory
      default: node:22
    ansible-core:
      description: the version of ansible-core to install, such as "2.18"; by default that of the image, or else the newest that its Python can run
      default: ""
    file:
      description: inventories, or folders that contain them, one on each line
      default: .
    playbook:
      description: playbooks, one on each line; lint and the comment then use all variables of their plays and roles
      default: ""
    all-playbooks:
      description: set to "true" to compare the variables of all playbooks in the comment, without listing them
      default: "false"
    files:
      description: set to "true" to show in the comment how the files that the plays write change on each host
      default: "false"
    tasks:
      description: set to "true" to show in the comment all tasks and files that change on each host
      default: "false"
    fail-on:
      description: by default, a request fails the job if a playbook, task or file newly and certainly fails; failure also fails it if the request cannot be compared, warning also for what is new and probably a mistake, and none turns this off
      default: ""
    without-hosts:
      description: set to "true" where the hosts are not in Git; lint then checks all else, and the comment and the gate accept a review of any host of each group, with no warning, and no comment without changes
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
      description: set to "true" to treat warnings as errors
      default: "false"
    comment:
      description: set to "true" to keep one comment on the merge request; requires the variable INVENTORY_SCRIPT_TOKEN
      default: "false"
---
inventory-script:
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  variables:
    GIT_DEPTH: "0"
    INPUT_REPOSITORY: $[[ inputs.repository ]]
    INPUT_VERSION: $[[ inputs.version ]]
    INPUT_ANSIBLE_CORE: $[[ inputs.ansible-core ]]
    INPUT_FILE: $[[ inputs.file ]]
    INPUT_PLAYBOOK: $[[ inputs.playbook ]]
    INPUT_ALL_PLAYBOOKS: $[[ inputs.all-playbooks ]]
    INPUT_FILES: $[[ inputs.files ]]
    INPUT_TASKS: $[[ inputs.tasks ]]
    INPUT_FAIL_ON: $[[ inputs.fail-on ]]
    INPUT_WITHOUT_HOSTS: $[[ inputs.without-hosts ]]
    INPUT_EXTRA_VARS: $[[ inputs.extra-vars ]]
    INPUT_REQUIREMENTS: $[[ inputs.requirements ]]
    INPUT_CHECKS: $[[ inputs.checks ]]
    INPUT_STRICT: $[[ inputs.strict ]]
    INPUT_COMMENT: $[[ inputs.comment ]]
    INPUT_REPORT: inventory-report
  cache:
    # A key must not have `/`, which a version may. The cached folder is named after its sources instead.
    key: inventory-script
    paths: [.inventory-script]
    when: always
  script:
    # Runners clone with umask 0000, and an ansible.cfg in a world-writable folder is ignored.
    # A user who does not own the clone cannot change that, and names the file instead.
    - |
      if ! find . -name .git -prune -o -type d -perm -0002 -exec chmod o-w {} + 2> /dev/null && [ -f ansible.cfg ]; then
        export ANSIBLE_CONFIG="${ANSIBLE_CONFIG:-$PWD/ansible.cfg}"
      fi
    - sources=$(mktemp -d)
    - git init --quiet "$sources"
    # The runner tells only its own clone about a private certificate authority.
    - |
      if [ -n "${CI_SERVER_TLS_CA_FILE:-}" ]; then
        git -C "$sources" config "http.$CI_SERVER_URL.sslCAInfo" "$CI_SERVER_TLS_CA_FILE"
      fi
    # A server finds a commit only by its whole name, so a shortened one needs the history.
    - |
      if git -C "$sources" fetch --quiet --depth 1 -- "$INPUT_REPOSITORY" "$INPUT_VERSION" 2> /dev/null; then
        commit=FETCH_HEAD
      else
        git -C "$sources" fetch --quiet --tags -- "$INPUT_REPOSITORY" '+refs/heads/*:refs/remotes/origin/*'
        commit=$INPUT_VERSION
      fi
    - git -C "$sources" switch --quiet --detach -- "$commit"
    - folder=$(node "$sources/scripts/action/install.mjs" install .inventory-script)
    - for build in .inventory-script/inventory-script-*; do [ "${build##*/}" = "${folder##*/}" ] || rm -rf "$build"; done
    - |
      install_with_apt() { apt-get update -qq && apt-get install -y -qq --no-install-recommends "$1"; }
      install_with_pip() {
        ansible=$(mktemp -d)
        { python3 -m venv "$ansible" > /dev/null 2>&1 || { install_with_apt python3-venv && python3 -m venv "$ansible"; }; } &&
          "$ansible/bin/pip" install --quiet --no-cache-dir "$1" && export PATH="$ansible/bin:$PATH"
      }
      if [ -n "$INPUT_ANSIBLE_CORE" ]; then
        install_with_pip "ansible-core==$INPUT_ANSIBLE_CORE.*" ||
          { echo "error: ansible-core $INPUT_ANSIBLE_CORE could not be installed; it may need an image with another Python"; exit 2; }
      elif ! command -v ansible-inventory > /dev/null && node "$folder/scripts/action/needs-ansible.mjs"; then
        install_with_pip 'ansible-core<2.23' || install_with_apt ansible-core ||
          echo "warning: ansible-core could not be installed"
      fi
    - node "$folder/scripts/action/check.mjs"
  artifacts:
    when: always
    paths: [inventory-report]
