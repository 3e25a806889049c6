runbook: manifests-apply
title: Apply the shop's manifests
target: cluster
runner: local
folder: manifests
steps:
  - id: apply
    gate: Apply these differences?
    preview: |
      code=0
      kubectl diff -f . || code=$?
      case $code in
        0) echo nothing=true >> "$TASUKI_OUTPUT" ;;
        1) echo forecast=true >> "$TASUKI_OUTPUT" ;; # The objects may change before the apply.
        *) exit "$code" ;;
      esac
    script.run: kubectl apply -f .
    undo: { none: Revert the manifests and apply them again. }
