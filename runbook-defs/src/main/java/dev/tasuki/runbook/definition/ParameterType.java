package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonValue;

/** The types of parameters and form fields. */
public enum ParameterType {
  STRING("string"),
  TEXT("text"),
  INT("int"),
  NUMBER("number"),
  BOOL("bool"),
  DURATION("duration"),
  TIMESTAMP("timestamp"),
  QUANTITY("quantity"),
  NAME("name"),
  ARN("arn"),
  CIDR("cidr"),
  URL("url"),
  CLUSTER("cluster"),
  ACCOUNT("account"),
  PERSON("person"),
  GROUP("group"),
  RUNBOOK("runbook"),
  SECRET("secret"),
  FILE("file"),

  /** Takes a file too, and any other word, as it did before there were files. */
  ATTACHMENT("attachment"),

  LIST("list");

  private final String word;

  ParameterType(String word) {
    this.word = word;
  }

  /** As it is written in a runbook. */
  @JsonValue
  public String word() {
    return word;
  }
}
