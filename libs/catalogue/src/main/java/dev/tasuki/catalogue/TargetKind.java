package dev.tasuki.catalogue;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.message.Text;

/** The kind of place a run works in. */
public enum TargetKind {
  @JsonProperty("cluster")
  CLUSTER("cluster"),
  @JsonProperty("account")
  ACCOUNT("account"),
  @JsonProperty("none")
  NONE("none");

  private final String word;

  TargetKind(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  public String word() {
    return word;
  }

  /** As messages name it. */
  public Text text() {
    return switch (this) {
      case CLUSTER -> Text.of("word.cluster");
      case ACCOUNT -> Text.of("word.account");
      case NONE -> Text.of("word.none");
    };
  }
}
