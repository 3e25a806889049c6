runbook: append-line
title: Append a line to a file
category: node
owner: "@sre-oncall"
target: cluster
lock: file/${params.file}
parameters:
  host: { type: string }
  file: { type: name }
  line: { type: text }
steps:
  - id: append
    gate: Append the line?
    action: script.run
    timeout: 20m
    with:
      runner: hosts
      identity: deploy
      host: ${params.host}
      env: { FILE: "/srv/${params.file}", LINE: "${params.line}" }
      secrets: { TOKEN: "secret:runner/token" }
      outputs: { user: string, length: int }
      exitCodes: [7]
      script: |
        wait_while() { sh -c 'while [ -e "$0" ]; do touch "$0.reached"; sleep 1; done' "$1"; }
        wait_while "$FILE.before"
        printf '%s\n' "${LINE}" >>"$FILE"
        echo "appended with $TOKEN"
        wait_while "$FILE.after" &
        wait
        printf 'user=%s\nlength=%s\n' "$(id -un)" "${#TOKEN}" >>"$TASUKI_OUTPUT"
        exit 7
    undo: { none: The line stays. }
outputs:
  summary: string(steps.append.exitCode) + " " + steps.append.outputs.user + " " + string(steps.append.outputs.length)
  stdout: steps.append.stdout
