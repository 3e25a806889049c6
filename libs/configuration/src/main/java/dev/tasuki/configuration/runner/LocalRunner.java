package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.local.LocalRun;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The machine on which {@code tasuki run} was typed. No tasuki.yml can declare it.
 *
 * @param directory in which scripts run
 * @param kubeconfigs by the name of a cluster, the {@code KUBECONFIG} that leads to it. Its first
 *     file is the run's own, and has no credentials
 * @param account to which the run is pinned
 */
public record LocalRunner(
    Path directory,
    String stateDirectory,
    SortedMap<String, String> kubeconfigs,
    Optional<LocalRun.AwsAccount> account)
    implements RunnerPlace {
  public static final String NAME = "local";

  private static final String SECRET_PREFIX = "TASUKI_SECRET_";

  public LocalRunner {
    kubeconfigs = SortedMaps.copyOf(kubeconfigs);
  }

  @Override
  public String key() {
    return NAME;
  }

  /** Whether a variable holds a secret, which only the steps that name it may get. */
  public static boolean holdsSecret(String variable) {
    return variable.startsWith(SECRET_PREFIX);
  }

  /** The environment variable that holds the secret of this name. */
  static String variableOf(String secret) {
    return SECRET_PREFIX + secret.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** The name of the secret that a variable holds. */
  public static String secretOf(String variable) {
    return variable.substring(SECRET_PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
