package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.secret.SecretReference;
import java.util.List;
import java.util.Optional;

/**
 * Slack.
 *
 * @param api base URL of the Web API, ending in a slash
 * @param channel id that runs are announced in
 * @param team id of the workspace; users of another are refused
 */
public record SlackConfiguration(
    String api,
    String channel,
    String team,
    SecretReference botToken,
    List<SecretReference> signingSecrets,
    Optional<SecretReference> appToken,
    SlackRouting routing) {
  public SlackConfiguration {
    signingSecrets = List.copyOf(signingSecrets);
  }
}
