runbook: apply-plan
title: Apply the shop's stack
category: database
owner: "@sre-oncall"
target: cluster
lock: stack
runner: vault
steps:
  - id: plan
    title: Plan the stack
    action: script.preview
    with:
      script: |
        for n in $(seq 200); do echo "aws_instance.web[$n]: Refreshing state... [id=i-$n]"; done
        echo
        for n in $(seq 199); do
          if [ "$n" = 150 ]; then
            echo '  # aws_db_instance.orders must be replaced'
            echo '-/+ resource "aws_db_instance" "orders" {'
            echo '      ~ identifier = "orders" -> "<b>orders</b>" # forces replacement'
            echo '    }'
          fi
          echo "  # aws_instance.web[$n] will be updated in-place"
          echo '  ~ resource "aws_instance" "web" {'
          echo '      + monitoring = true'
          echo '    }'
        done
        echo 'Plan: 1 to add, 199 to change, 1 to destroy.'
        printf '%s\n' added=1 changed=199 destroyed=1 losses=aws_db_instance.orders >>"$TASUKI_OUTPUT"
  - id: apply
    title: Apply the stack
    gate: |
      Apply this plan?
      It was made from the main branch.
    action: script.run
    with:
      preview: ${steps.plan}
      script: echo applied
    undo: { none: "Revert the commit, and apply again." }
