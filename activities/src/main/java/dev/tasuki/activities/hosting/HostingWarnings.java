package dev.tasuki.activities.hosting;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.dispatch.PreviewWarnings;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runs.view.asked.HostingWarning;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a warning to the preview of a change that would interrupt Tasuki itself. It is an effect and
 * never a fact, because it depends on which worker looks, and when.
 */
public record HostingWarnings(HostingClusters clusters, AwsCalls aws) implements PreviewWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(HostingWarnings.class);

  @Override
  public Look addedTo(Look look, ContractFacts call, Attempt attempt) {
    List<Disruption> possible = Disruption.of(call);
    if (possible.isEmpty()) {
      return look;
    }
    PreviewedChange change =
        new PreviewedChange(
            attempt,
            Json.mapper().valueToTree(attempt.call().input()),
            Json.mapper().valueToTree(look.facts()),
            clusters,
            aws);
    Optional<Text> warning = reason(possible, change).map(HostingWarning::asEffect);
    return warning.isEmpty()
        ? look
        : Look.of(
            look.facts(),
            Stream.concat(look.effectTexts().stream(), warning.stream()).toList(),
            look.fidelity());
  }

  /** The request matters more than the warning, so no failure here holds it up. */
  private static Optional<Text> reason(List<Disruption> possible, PreviewedChange change) {
    try {
      return possible.stream().flatMap(it -> it.judge().apply(change).stream()).findFirst();
    } catch (RuntimeException e) {
      LOG.warn("Whether {} can interrupt Tasuki is not known", change.attempt().call().step(), e);
      return Optional.empty();
    }
  }
}
