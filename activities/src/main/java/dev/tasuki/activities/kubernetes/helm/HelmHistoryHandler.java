package dev.tasuki.activities.kubernetes.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.container.ToolJob;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.helm.HelmHistory.Input;
import dev.tasuki.catalogue.helm.HelmHistory.Output;
import dev.tasuki.catalogue.helm.HelmHistory.Revision;
import dev.tasuki.catalogue.kubernetes.RunJob;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the history of a release by running Helm in a Job. */
public record HelmHistoryHandler(ToolJob tool) implements PreparingHandler<Input, Output> {
  private static final int MOST = 20;
  private static final Set<String> WAS_DEPLOYED = Set.of("deployed", "superseded");

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    return tool.prepare(
        new ToolJob.Place(input.image(), input.namespace(), input.serviceAccount(), input.within()),
        args(input),
        Text.of("helm.history", input.release(), input.releaseNamespace()),
        attempt,
        HelmHistoryHandler::output);
  }

  private static Output output(RunJob.Output ended) {
    String text = ended.log().text();
    Optional<JsonNode> answer =
        ended.succeeded()
            ? ToolJob.json(text).stream().findFirst().filter(JsonNode::isArray)
            : Optional.empty();
    List<Revision> revisions = answer.map(HelmHistoryHandler::revisions).orElseGet(List::of);
    return new Output(
        answer.isPresent(),
        revisions,
        previousGood(revisions),
        answer.isPresent() ? "" : text,
        ended.job());
  }

  private static List<String> args(Input input) {
    return List.of(
        "history",
        input.release(),
        "--namespace",
        input.releaseNamespace(),
        "--max",
        String.valueOf(MOST),
        "--output",
        "json");
  }

  /** The newest first; helm writes the oldest first. */
  static List<Revision> revisions(JsonNode answer) {
    return answer
        .valueStream()
        .map(one ->
            new Revision(
                one.path("revision").asLong(),
                FlatFields.text(one.path("status").asText(), 64),
                FlatFields.text(one.path("chart").asText(), FlatFields.NAME),
                FlatFields.text(one.path("app_version").asText(), FlatFields.NAME),
                FlatFields.text(one.path("updated").asText(), 64),
                FlatFields.message(one.path("description").asText())))
        .sorted(Comparator.comparingLong(Revision::revision).reversed())
        .collect(AlterationLog.atMost(MOST));
  }

  static long previousGood(List<Revision> newestFirst) {
    return newestFirst.stream()
        .skip(1)
        .filter(revision -> WAS_DEPLOYED.contains(revision.status()))
        .map(Revision::revision)
        .findFirst()
        .orElse(0L);
  }
}
