package dev.tasuki.configuration.runner;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The settings of the place where a runner's scripts run. */
public sealed interface RunnerPlace
    permits JobRunner, LocalRunner, PodRunner, SsmRunner, SshRunner, UserSshRunner {
  /** Its key in tasuki.yml. */
  String key();

  /** The name of the encoding of its scripts and their output, unless that is UTF-8. */
  default Optional<String> encoding() {
    return Optional.empty();
  }

  default Charset charset() {
    return encoding().map(Charset::forName).orElse(StandardCharsets.UTF_8);
  }

  /** Whether scripts have the identity of an application here, so that none counts as a read. */
  default boolean hasApplicationIdentity() {
    return false;
  }
}
