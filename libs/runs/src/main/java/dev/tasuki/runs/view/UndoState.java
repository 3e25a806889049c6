package dev.tasuki.runs.view;

import com.fasterxml.jackson.annotation.JsonValue;

/** What has become of the undo of a change. */
public enum UndoState {
  NONE("none"),
  REGISTERED("registered"),
  RUNNING("running"),
  UNDONE("undone"),
  DEBT("debt");

  private final String word;

  UndoState(String word) {
    this.word = word;
  }

  @JsonValue
  public String word() {
    return word;
  }
}
