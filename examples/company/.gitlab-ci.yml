# Replace example.invalid with the place where you keep inventory-script.
workflow:
  rules:
    - if: $CI_MERGE_REQUEST_IID
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
    - if: $CI_COMMIT_BRANCH && $CI_OPEN_MERGE_REQUESTS && $CI_PIPELINE_SOURCE == "push"
      when: never
    - when: always
include:
  - remote: https://raw.example.invalid/inventory-script/main/templates/gitlab.yml
    inputs:
      repository: https://example.invalid/inventory-script
      version: main
      checks: validate lint
      strict: "true"
      comment: "true"
      files: "true"
