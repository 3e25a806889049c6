package dev.tasuki.catalogue;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What a step can do to whoever depends on its target, mildest first. */
public enum Risk {
  @JsonProperty("read")
  READ,
  /** Makes something that only looks, and takes it away again. */
  @JsonProperty("temporary")
  TEMPORARY,
  /** One object, taken back at once, nobody notices. */
  @JsonProperty("reversible")
  REVERSIBLE,
  /** Bounded, recoverable in minutes. */
  @JsonProperty("disruptive")
  DISRUPTIVE,
  /** Wide, or slow to undo. */
  @JsonProperty("dangerous")
  DANGEROUS,
  @JsonProperty("irreversible")
  IRREVERSIBLE;

  public boolean changes() {
    return this != READ;
  }

  /** Whether anything of it stays; what does not may stand where nothing is to be changed. */
  public boolean lasts() {
    return atLeast(REVERSIBLE);
  }

  public boolean atLeast(Risk other) {
    return compareTo(other) >= 0;
  }

  public String word() {
    return switch (this) {
      case READ -> "read";
      case TEMPORARY -> "temporary";
      case REVERSIBLE -> "reversible";
      case DISRUPTIVE -> "disruptive";
      case DANGEROUS -> "dangerous";
      case IRREVERSIBLE -> "irreversible";
    };
  }
}
