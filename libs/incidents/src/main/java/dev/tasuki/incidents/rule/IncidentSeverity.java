package dev.tasuki.incidents.rule;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How bad an incident is; the worst comes first. */
public enum IncidentSeverity {
  SEV1,
  SEV2,
  SEV3,
  SEV4;

  /** As users write it. */
  public String word() {
    return name();
  }

  /** Of {@code SEV1}, {@code sev1} or {@code 1}. */
  public static Optional<IncidentSeverity> of(String word) {
    String upper = word.toUpperCase(Locale.ROOT);
    return Arrays.stream(values())
        .filter(one -> one.name().equals(upper) || one.name().equals("SEV" + upper))
        .findFirst();
  }

  /**
   * The severity of a first triage. Doubt raises it: what is not known counts as most users.
   *
   * @param impact how many users are hit: {@code none}, {@code some}, {@code most} or {@code
   *     unknown}
   * @param security whether something has to be contained
   */
  public static IncidentSeverity ofImpact(String impact, boolean security) {
    return switch (impact) {
      case "none" -> security ? SEV2 : SEV4;
      case "some" -> security ? SEV2 : SEV3;
      default -> SEV1;
    };
  }

  /** Whether this one is worse. */
  public boolean above(IncidentSeverity other) {
    return compareTo(other) < 0;
  }

  /** The next worse one; the worst stays. */
  public IncidentSeverity raised() {
    return switch (this) {
      case SEV1, SEV2 -> SEV1;
      case SEV3 -> SEV2;
      case SEV4 -> SEV3;
    };
  }
}
