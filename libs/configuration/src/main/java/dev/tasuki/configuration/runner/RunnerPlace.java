package dev.tasuki.configuration.runner;

/** The settings of the place where a runner's scripts run. */
public sealed interface RunnerPlace
    permits JobRunner, LocalRunner, PodRunner, SsmRunner, SshRunner {
  /** Its key in tasuki.yml. */
  String key();

  /** Whether scripts have the identity of an application here, so that none counts as a read. */
  default boolean hasApplicationIdentity() {
    return false;
  }
}
