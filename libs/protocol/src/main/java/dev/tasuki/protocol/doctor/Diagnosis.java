package dev.tasuki.protocol.doctor;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * The result of a health check of one dependency.
 *
 * @param part its key in tasuki.yml, such as {@code clusters.prod-a}
 * @param text its state or its problem; never a secret
 * @param fix how to fix the problem
 * @param timedOut whether the check timed out, which does not prove that the dependency is broken
 */
public record Diagnosis(
    String part,
    Condition condition,
    String text,
    @JsonProperty("mend") Optional<String> fix,
    boolean timedOut) {
  public Diagnosis(String part, Condition condition, String text, Optional<String> fix) {
    this(part, condition, text, fix, false);
  }

  /** Best first. */
  public enum Condition {
    @JsonProperty("good")
    GOOD,
    /** Not checked: tasuki.yml or the command leaves it out, or it could not be checked. */
    @JsonProperty("left-out")
    LEFT_OUT,
    /** Nothing is wrong, but operators should know of a risk. */
    @JsonProperty("warning")
    WARNING,
    /** Wrong; worker and starter work, and something that users count on does not. */
    @JsonProperty("degraded")
    DEGRADED,
    /** Wrong; a worker or a starter cannot work. */
    @JsonProperty("broken")
    BROKEN
  }

  public static Diagnosis good(String part, String text) {
    return new Diagnosis(part, Condition.GOOD, text, Optional.empty());
  }

  public static Diagnosis leftOut(String part, String why) {
    return new Diagnosis(part, Condition.LEFT_OUT, why, Optional.empty());
  }

  /** It should have been checked and could not be; {@code fix} says how it can be. */
  public static Diagnosis unknown(String part, String why, String fix) {
    return new Diagnosis(part, Condition.LEFT_OUT, why, Optional.of(fix));
  }

  public static Diagnosis warning(String part, String text, String advice) {
    return new Diagnosis(part, Condition.WARNING, text, Optional.of(advice));
  }

  public static Diagnosis degraded(String part, String text, String fix) {
    return new Diagnosis(part, Condition.DEGRADED, text, Optional.of(fix));
  }

  public static Diagnosis broken(String part, String text, String fix) {
    return new Diagnosis(part, Condition.BROKEN, text, Optional.of(fix));
  }

  /** The same, as the result of a time-out. */
  public Diagnosis afterTimeout() {
    return new Diagnosis(part, condition, text, fix, true);
  }

  /** Whether somebody has something to fix. */
  public boolean wrong() {
    return condition.compareTo(Condition.DEGRADED) >= 0;
  }

  /** Whether a check was tried and gave no answer. */
  public boolean unanswered() {
    return condition == Condition.LEFT_OUT && fix.isPresent();
  }

  /** In one line, for logs and for the answer of a probe. */
  public String line() {
    return part + ": " + text + fix.map(what -> "; " + what).orElse("");
  }
}
