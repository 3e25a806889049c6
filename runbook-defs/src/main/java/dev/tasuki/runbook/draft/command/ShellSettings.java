package dev.tasuki.runbook.draft.command;

import dev.tasuki.runbook.draft.DraftStep;

/** Stands for the settings of the user's shell, which say where kubectl and the AWS CLI work. */
public interface ShellSettings {
  /**
   * Whether nobody edits the steps before they run. They then do all that the line asks for and
   * nothing else, whereas a draft also waits for the effect of a change.
   */
  boolean exact();

  /** The namespace of a line that names none. */
  String currentNamespace();

  /**
   * Sends a step to the target that a context or a profile stands for.
   *
   * @param type {@code cluster} or {@code account}
   */
  void direct(DraftStep step, String type, String name);
}
