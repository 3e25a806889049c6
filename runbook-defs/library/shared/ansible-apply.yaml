skeleton: ansible-apply
summary: >-
  Checks the playbook in the runbook's folder with "--check --diff", shows that forecast to the approvers, and runs the same files on the
  hosts that were checked. The result counts the hosts.
steps:
  - { id: before, slot: optional }
  - id: check
    title: Check the playbook
    script.preview: { file: ansible-playbook.sh }
  - id: play
    title: Run the playbook
    gate: Run this playbook?
    script.run:
      file: ansible-playbook.sh
      preview: ${steps.check}
      outputs: { hosts: int, done: int, changed: int, failed: int, unreachable: int, notRun: int, unfinished: lines }
    timeout: 2h
    undo: { none: A playbook cannot be taken back. Revert the files and run it again. }
  - set: { recap: steps.play.outputs.value() }
  - id: unfinished
    when: vars.recap.done < vars.recap.hosts
    finish:
      outcome: failed
      message: >-
        ${counted(vars.recap.hosts, "host")}: ${vars.recap.failed} failed, ${vars.recap.unreachable} unreachable, ${vars.recap.notRun} not run,
        ${vars.recap.done} done (${vars.recap.changed} changed). Unfinished: ${listed(vars.recap.unfinished, "")}
  - { id: after, slot: optional }
  - id: finished
    finish: { outcome: done, message: '${counted(vars.recap.hosts, "host")}: ${vars.recap.done} done (${vars.recap.changed} changed).' }
