package dev.tasuki.configuration.alert;

import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.secret.SecretReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an integration has beside its tokens and targets.
 *
 * @param tokenHeader holds the token, in place of {@code Authorization}
 * @param topics ARNs of the SNS topics that may send
 * @param snsEndpoint replaces AWS's own, for fakes
 * @param content the source that reads the messages of a topic or queue; absent for AWS's own
 * @param mapping field of an alert, or {@code labels.NAME} → CEL expression
 * @param window equal events within this time are one failure
 * @param criticalReserve runs an hour that critical alerts may start beyond {@code runs-per-hour}
 */
public record AlertSettings(
    Optional<String> tokenHeader,
    Optional<Hmac> hmac,
    List<String> topics,
    boolean allowSha1,
    Optional<String> snsEndpoint,
    Optional<SqsQueue> queue,
    Optional<String> content,
    SortedMap<String, String> mapping,
    Optional<Duration> window,
    int criticalReserve,
    Optional<Heartbeat> heartbeat,
    Optional<Poll> poll,
    ReplicaLabels replicaLabels) {
  /** What an integration's {@code source} can be. The starter has a class for each. */
  public static final List<String> SOURCES =
      List.of(
          "alertmanager",
          "grafana",
          "sns",
          "sqs",
          "eventbridge",
          "guardduty",
          "securityhub",
          "health",
          "falco",
          "datadog",
          "pagerduty",
          "generic");

  /** What the expressions of a mapping see. */
  public static final List<String> MAPPING_VARIABLES = List.of("body", "item", "headers");

  public static final AlertSettings NONE =
      new AlertSettings(
          Optional.empty(),
          Optional.empty(),
          List.of(),
          false,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          new TreeMap<>(),
          Optional.empty(),
          0,
          Optional.empty(),
          Optional.empty(),
          ReplicaLabels.USUAL);

  public AlertSettings {
    topics = List.copyOf(topics);
    mapping = SortedMaps.copyOf(mapping);
  }

  /**
   * An alert that always fires, and so shows that alerts arrive.
   *
   * @param within after so long without it, the source counts as silent
   * @param ping the URL of a dead man's switch, which is a secret
   */
  public record Heartbeat(String alert, Duration within, Optional<SecretReference> ping) {}

  /** Posts are signed with one of these secrets. */
  public record Hmac(HmacForm form, List<SecretReference> secrets) {
    public Hmac {
      secrets = List.copyOf(secrets);
    }
  }

  /**
   * A queue that workers read.
   *
   * @param account configured name of the account whose workers and credentials read it
   * @param starter base URL at which they reach the starter; absent for {@code links.starter}
   */
  public record SqsQueue(String url, String account, Optional<String> starter) {}

  /**
   * An Alertmanager that the workers of a cluster read.
   *
   * @param service as {@code NAMESPACE/NAME:PORT}, with any route prefix; absent to look for one
   * @param url its base URL, in place of a Service
   * @param starter base URL at which workers reach the starter; absent for {@code links.starter}
   */
  public record Poll(
      String cluster,
      Optional<String> service,
      Optional<String> url,
      Duration every,
      Optional<String> starter) {}
}
