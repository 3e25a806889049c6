package dev.tasuki.configuration.alert;

import dev.tasuki.configuration.secret.SecretReference;
import java.util.List;

/**
 * Where alerts come in.
 *
 * @param source such as {@code alertmanager}
 * @param tokens of which the sender shows one
 * @param targets clusters and accounts that it may name
 * @param start the most it may start: {@code diagnose} or {@code execute}
 */
public record Integration(
    String name,
    String source,
    List<SecretReference> tokens,
    List<String> targets,
    String start,
    AlertSettings settings) {
  public Integration {
    tokens = List.copyOf(tokens);
    targets = List.copyOf(targets);
  }

  /** Whether workers read its alerts from an Alertmanager of this cluster. */
  public boolean polls(String cluster) {
    return settings.poll().filter(poll -> poll.cluster().equals(cluster)).isPresent();
  }
}
