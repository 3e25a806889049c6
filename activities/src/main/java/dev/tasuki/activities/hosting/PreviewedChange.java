package dev.tasuki.activities.hosting;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A change with the facts of its preview, and the means to find out where Tasuki runs. */
record PreviewedChange(
    Attempt attempt, JsonNode input, JsonNode facts, HostingClusters clusters, AwsCalls aws) {
  private static final int NAMED_PODS = 3;

  Target target() {
    return attempt.call().target();
  }

  /** An input, or one of the {@code params} of {@code aws.call}. */
  JsonNode value(String name) {
    return input.has("params") ? input.path("params").path(name) : input.path(name);
  }

  String text(String name) {
    return value(name).asText();
  }

  /** Every text in an input, at any depth. */
  List<String> texts(String name) {
    return leaves(value(name)).toList();
  }

  private static Stream<String> leaves(JsonNode value) {
    return value.isTextual()
        ? Stream.of(value.asText())
        : value.valueStream().flatMap(PreviewedChange::leaves);
  }

  /** Those of Tasuki's pods that are in the target cluster. */
  List<OwnPod> podsInTarget() {
    return clusters.named(target().name()).stream().flatMap(it -> it.pods().stream()).toList();
  }

  /** This machine, and the nodes of the installation's other pods. */
  List<Host> hosts() {
    return Stream.concat(
            Stream.of(clusters.machine().host()),
            clusters.all().stream().flatMap(it -> it.pods().stream()).map(OwnPod::host))
        .toList();
  }

  /** Makes a sentence of the names of the pods that are hit, if any is. */
  static Optional<Text> naming(
      List<OwnPod> pods, Predicate<OwnPod> hit, Function<Text, Text> sentence) {
    List<Text> names =
        pods.stream()
            .filter(hit)
            .map(OwnPod::shown)
            .sorted()
            .distinct()
            .map(Text::literal)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(sentence.apply(Text.join(", ", ShortList.ofTexts(names, NAMED_PODS))));
  }
}
