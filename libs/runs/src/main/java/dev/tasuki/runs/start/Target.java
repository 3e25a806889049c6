package dev.tasuki.runs.start;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Optional;

/**
 * The cluster or AWS account that a run works on.
 *
 * @param name its configured name; {@code none} for a run without a target
 * @param kind {@code cluster}, {@code account}, {@code none}, or {@code ring} for a run whose
 *     children have the targets
 * @param account the name of the cluster's account, or of the account itself; empty for {@code
 *     none}
 * @param region the AWS region; empty for {@code none}
 * @param environment as configured; {@code production} by default
 * @param owner the owning group, with {@code @}; empty if not configured
 * @param pool the worker pool that has its credentials; absent for the default pool
 * @param id the twelve-digit account id; absent if not configured
 * @param eks the cluster's name in EKS; absent for other targets
 */
public record Target(
    String name,
    String kind,
    String account,
    String region,
    String environment,
    String owner,
    Optional<String> pool,
    Optional<String> id,
    Optional<String> eks) {
  /** A place that the default pool serves. */
  public Target(
      String name, String kind, String account, String region, String environment, String owner) {
    this(
        name,
        kind,
        account,
        region,
        environment,
        owner,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** False for {@code none}, the placeholder of a run without a target. */
  @JsonIgnore
  public boolean isPlace() {
    return !kind.equals("none");
  }

  /**
   * Its name and environment. Without a target, it is the word that a sentence tests to leave the
   * target out.
   */
  public String withEnvironment() {
    return isPlace() ? name + " · " + environment : name;
  }

  /** The name as users read it: empty for a run without a target. */
  public static String shown(String name) {
    return name.equals(none().name()) ? "" : name;
  }

  /** A title or a runbook's id, followed by the target if there is one. */
  public static String after(String subject, String name) {
    return shown(name).isEmpty() ? subject : subject + " · " + name;
  }

  public static Target none() {
    return new Target("none", "none", "", "", "production", "");
  }
}
