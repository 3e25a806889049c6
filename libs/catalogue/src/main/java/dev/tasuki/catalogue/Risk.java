package dev.tasuki.catalogue;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.stream.Stream;

/** A step's potential impact on users of its target, from lowest to highest. */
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

  /**
   * Whether the effect persists. Steps without a lasting effect are allowed where changes are not.
   */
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

  /** A word that this release does not know may mean anything, so it counts as the highest risk. */
  public static Risk ofWord(String word) {
    return Stream.of(values())
        .filter(risk -> risk.word().equals(word))
        .findFirst()
        .orElse(IRREVERSIBLE);
  }
}
