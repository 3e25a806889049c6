package dev.tasuki.configuration.runner;

import java.util.List;
import java.util.Optional;

/**
 * An identity under which a runner's scripts run.
 *
 * @param reads whether the operator declares that it cannot change anything
 * @param approvedReads whether a {@code script.read} that an approval covers may run under it,
 *     although it can make changes
 * @param secrets the names of the runner's secrets that its scripts may get
 * @param login present exactly for SSH
 * @param runAs the user to switch to: {@code sudo} for SSH, and {@code run-as} for Systems Manager,
 *     where it is always present
 * @param serviceAccount of a Job that is made from an image; without one, the Job gets no token
 */
public record RunnerIdentity(
    String name,
    boolean reads,
    boolean approvedReads,
    List<String> secrets,
    Optional<SshRunner.Login> login,
    Optional<String> runAs,
    Optional<String> serviceAccount) {
  /** The name of the only identity of a runner that declares none. */
  public static final String DEFAULT = "default";

  public RunnerIdentity {
    secrets = List.copyOf(secrets);
  }

  /** The user or service account that a script runs as, unless it has an application's identity. */
  public String principal() {
    return runAs
        .or(() -> login.map(SshRunner.Login::user))
        .or(() -> serviceAccount)
        .orElse(DEFAULT);
  }
}
