package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes versions out of the range of an ImagePolicy, or adds tags to the {@code exclusionList} of
 * an ImageRepository. A policy's {@code filterTags} cannot exclude a tag, since RE2 has no
 * negation.
 */
final class FluxEdit {
  /** What an ImageRepository excludes while it has no list. */
  private static final String SIGNATURES = "^.*\\.sig$";

  private static final int LONGEST_LIST = 25;
  private static final String LIST = "spec.exclusionList";

  private FluxEdit() {}

  static String apply(Exclusion exclusion, String text) {
    Manifest manifest = Manifest.of(exclusion, text);
    JsonNode data = manifest.data();
    List<FileEdit> edits;
    if (manifest.is(FluxPolicy.GROUP, "ImagePolicy")) {
      edits = ofPolicy(exclusion, data);
    } else if (manifest.is(FluxPolicy.GROUP, "ImageRepository") && scans(data, exclusion.name())) {
      edits = ofRepository(exclusion, data);
    } else {
      throw Updaters.noLongerApplies(exclusion);
    }
    return edits.isEmpty() ? text : manifest.edited(exclusion, "spec", edits);
  }

  /** The policy's range without the tags; absent if it cannot be written so. */
  static Optional<String> rangeWithout(JsonNode policy, List<String> tags) {
    Optional<VersionRange> range = new FluxPolicy(policy.path("spec")).rangeOfTags();
    for (String tag : tags) {
      range = range.flatMap(wider -> SemanticVersion.of(tag).map(wider::without));
    }
    return range.map(VersionRange::text).filter(text -> text.length() <= VersionRange.LONGEST);
  }

  /** The repository's list with the tags that it does not exclude yet. */
  static List<String> listWith(JsonNode repository, List<String> tags) {
    List<String> list = new ArrayList<>(ApiFields.texts(repository.at("/spec/exclusionList")));
    if (list.isEmpty()) {
      list.add(SIGNATURES);
    }
    tags.stream()
        .distinct()
        .filter(tag -> !excludes(repository, tag))
        .forEach(tag -> list.add(UpdaterPatterns.exactly(List.of(tag))));
    return list;
  }

  static boolean excludes(JsonNode repository, String tag) {
    return ApiFields.texts(repository.at("/spec/exclusionList")).stream()
        .anyMatch(expression -> UpdaterPatterns.finds(expression, tag));
  }

  /** The last part of the name is enough, because a chart has no more, and a mirror keeps it. */
  private static boolean scans(JsonNode repository, String name) {
    return ("/" + repository.at("/spec/image").asText())
        .endsWith("/" + name.substring(name.lastIndexOf('/') + 1));
  }

  private static List<FileEdit> ofPolicy(Exclusion exclusion, JsonNode policy) {
    String range =
        rangeWithout(policy, exclusion.versions())
            .orElseThrow(() -> Updaters.noLongerApplies(exclusion));
    return range.equals(policy.at("/spec/policy/semver/range").asText())
        ? List.of()
        : List.of(
            HiddenSyntax.edit(
                exclusion.file(), FileEdit.Operator.SET, "spec.policy.semver.range", range));
  }

  private static List<FileEdit> ofRepository(Exclusion exclusion, JsonNode repository) {
    JsonNode written = repository.at("/spec/exclusionList");
    List<String> list = listWith(repository, exclusion.versions());
    if (list.size() > LONGEST_LIST || Manifest.isTemplated(written)) {
      throw Updaters.noLongerApplies(exclusion);
    }
    if (written.isEmpty()) {
      return List.of(HiddenSyntax.edit(exclusion.file(), FileEdit.Operator.SET, LIST, list));
    }
    return list.stream()
        .skip(written.size())
        .map(entry -> HiddenSyntax.edit(exclusion.file(), FileEdit.Operator.ADD, LIST, entry))
        .toList();
  }
}
