package dev.tasuki.runbook.draft.command;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;

/** Declares the parameters that say where kubectl and the AWS CLI work. */
record SettingsAsParameters(Draft draft) implements ShellSettings {
  @Override
  public boolean exact() {
    return false;
  }

  @Override
  public String currentNamespace() {
    return draft
        .parameters()
        .declare(
            "=namespace",
            "currentNamespace",
            map("type", "name", "description", draft.text("draft.parameter.namespace")));
  }

  @Override
  public void direct(DraftStep step, String type, String name) {
    String shown = DraftText.line(DraftText.readable(name), 100);
    step.set(
        "target",
        draft
            .parameters()
            .declare(
                type + "=" + name,
                type + "-" + shown.substring(shown.lastIndexOf('/') + 1),
                map("type", type, "description", draft.text("draft.parameter." + type, shown))));
  }
}
