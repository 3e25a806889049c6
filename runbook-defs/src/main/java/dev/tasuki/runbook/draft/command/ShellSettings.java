package dev.tasuki.runbook.draft.command;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftText;

/** Declares the parameters that say where kubectl and the AWS CLI work. */
record ShellSettings(Draft draft) {
  /** The namespace of a line that names none. */
  String currentNamespace() {
    return draft
        .parameters()
        .declare(
            "=namespace",
            "currentNamespace",
            map("type", "name", "description", draft.text("draft.parameter.namespace")));
  }

  /**
   * The parameter that says which configured target a context or profile stands for.
   *
   * @param type {@code cluster} or {@code account}
   */
  String target(String type, String name) {
    String shown = DraftText.line(DraftText.readable(name), 100);
    return draft
        .parameters()
        .declare(
            type + "=" + name,
            type + "-" + shown.substring(shown.lastIndexOf('/') + 1),
            map("type", type, "description", draft.text("draft.parameter." + type, shown)));
  }
}
