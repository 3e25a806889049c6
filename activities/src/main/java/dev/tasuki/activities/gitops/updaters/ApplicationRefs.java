package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/** Which of the {@code applicationRefs} of an ImageUpdater holds for an Application. */
final class ApplicationRefs {
  private ApplicationRefs() {}

  /** The position of the most specific that selects it, and of the first among equals. */
  static Optional<Integer> chosen(JsonNode updater, JsonNode application) {
    // Version 1.0 names the namespace of the Applications, and later ones use their own.
    String namespace =
        updater.at("/spec/namespace").asText(updater.at("/metadata/namespace").asText());
    if (!namespace.isEmpty() && !namespace.equals(application.at("/metadata/namespace").asText())) {
      return Optional.empty();
    }
    JsonNode references = updater.at("/spec/applicationRefs");
    return IntStream.range(0, references.size())
        .boxed()
        .filter(position -> selects(references.path(position), application))
        .min(Comparator.comparingInt(position -> -specificity(references.path(position))));
  }

  private static boolean selects(JsonNode reference, JsonNode application) {
    return UpdaterPatterns.glob(
            reference.path("namePattern").asText(), application.at("/metadata/name").asText())
        && LabelSelectors.fits(
            reference.path("labelSelectors"), ApiFields.map(application.at("/metadata/labels")));
  }

  /** An exact name ranks first, then selectors and their terms, and then the length of the name. */
  private static int specificity(JsonNode reference) {
    String pattern = reference.path("namePattern").asText();
    int literals = pattern.replaceAll("\\[[^\\]]*]|[*?]", "").length();
    JsonNode selector = reference.path("labelSelectors");
    int terms = selector.path("matchLabels").size() + selector.path("matchExpressions").size();
    return (literals == pattern.length() ? 1_000_000 : 0)
        + (selector.isObject() ? 10_000 + 100 * terms : 0)
        + literals;
  }
}
