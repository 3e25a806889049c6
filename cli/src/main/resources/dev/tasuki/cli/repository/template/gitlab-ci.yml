# These jobs need no secret and no token, so they are safe for merge requests from forks.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

default:
  image: eclipse-temurin:25-jre
  interruptible: true
  before_script:
    - command -v git && command -v curl || { apt-get update -qq && apt-get install -qq -y git curl; }
    - release=$(mktemp -d)
    - sh ci/install-tasuki.sh "$release"
    - export PATH="$release/bin:$PATH"
    - mkdir -p reports

check:
  script:
    - tasuki check --config tasuki.yml --report reports/code-quality.json
    - tasuki test runbooks --report reports/junit
    - tasuki fmt --check runbooks
  artifacts:
    when: always
    reports:
      codequality: reports/code-quality.json
      junit: reports/junit/*.xml

changes:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    GIT_DEPTH: "0"
  script:
    # The runner's checkout belongs to another user than the job's.
    - export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=safe.directory GIT_CONFIG_VALUE_0="$CI_PROJECT_DIR"
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}
    # The exit code 1 means that there are changes, which is no failure.
    - tasuki diff --base "$base" >reports/changes.txt || [ $? -eq 1 ]
    - cat reports/changes.txt
  artifacts:
    expose_as: Changes in meaning
    paths: [reports/changes.txt]
