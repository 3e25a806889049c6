package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.base.Splitter;
import dev.tasuki.activities.kubernetes.usage.ImageName;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An image that Argo CD Image Updater follows, with the settings that hold for it. Each setting of
 * the image replaces the wider one; lists are not merged.
 *
 * @param alias as {@link Exclusion#alias} has it
 * @param image its tag is the constraint
 */
record TrackedImage(
    String alias, ImageName image, String strategy, String allowTags, List<String> ignoreTags) {
  static final String GROUP = "argocd-image-updater.argoproj.io";

  private static final Splitter COMMAS = Splitter.on(',').trimResults().omitEmptyStrings();

  TrackedImage {
    ignoreTags = List.copyOf(ignoreTags);
  }

  static List<TrackedImage> ofAnnotations(JsonNode annotations) {
    List<TrackedImage> images = new ArrayList<>();
    for (String entry : COMMAS.split(annotations.path(GROUP + "/image-list").asText())) {
      // The constraint of an image without an alias may have an equals sign too.
      int equals = entry.matches("(?s)[^:]*=.*") ? entry.indexOf('=') : -1;
      String alias = entry.substring(0, Math.max(0, equals)).strip();
      UnaryOperator<String> setting =
          name ->
              annotations
                  .path(annotation(annotations.has(annotation(alias, name)) ? alias : "", name))
                  .asText("")
                  .strip();
      images.add(
          new TrackedImage(
              alias,
              ImageName.of(entry.substring(equals + 1).strip()),
              setting.apply("update-strategy"),
              setting.apply("allow-tags"),
              COMMAS.splitToList(setting.apply("ignore-tags"))));
    }
    return images;
  }

  /** The images of one of the {@code applicationRefs} of an ImageUpdater. */
  static List<TrackedImage> ofResource(JsonNode updater, int position) {
    JsonNode spec = updater.path("spec");
    JsonNode reference = spec.path("applicationRefs").path(position);
    return reference
        .path("images")
        .valueStream()
        .map(image ->
            new TrackedImage(
                position + "/" + image.path("alias").asText(),
                ImageName.of(image.path("imageName").asText()),
                setting("updateStrategy", image, reference, spec).asText(),
                setting("allowTags", image, reference, spec).asText(),
                ApiFields.texts(setting("ignoreTags", image, reference, spec))))
        .toList();
  }

  /** Of the first level that has it. */
  static JsonNode setting(String name, JsonNode... levels) {
    return Stream.of(levels)
        .map(level -> level.path("commonUpdateSettings").path(name))
        .filter(value -> !value.isMissingNode() && !value.isNull())
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  /** The key of a setting; without an alias, it holds for all images of the Application. */
  static String annotation(String alias, String setting) {
    return GROUP + "/" + (alias.isEmpty() ? "" : alias.replace('/', '_') + ".") + setting;
  }

  boolean is(String name) {
    return image.isInRepositoryOf(ImageName.of(name));
  }

  boolean followsDigest() {
    return strategy.equalsIgnoreCase("digest");
  }

  boolean ignores(String tag) {
    return ignoreTags.stream().anyMatch(glob -> UpdaterPatterns.glob(glob, tag));
  }

  /** Whether it would choose a tag over the good one. The times of builds are not known. */
  boolean mayPrefer(String tag, String good) {
    boolean allowed =
        !allowTags.regionMatches(true, 0, "regexp:", 0, 7)
            || UpdaterPatterns.finds(allowTags.substring(7), tag);
    if (!allowed || ignores(tag)) {
      return false;
    }
    return switch (strategy.toLowerCase(Locale.ROOT)) {
      case "digest" -> false;
      case "latest", "newest-build" -> true;
      case "name", "alphabetical" -> tag.compareTo(good) > 0;
      default ->
          SemanticVersion.isLater(tag, good)
              && VersionRange.of(image.tag().isEmpty() ? "*" : image.tag())
                  .map(range -> range.includes(SemanticVersion.of(tag).orElseThrow()))
                  .orElse(true);
    };
  }

  /** Its list of ignored tags with these as well. */
  List<String> ignoring(List<String> tags) {
    return Stream.concat(ignoreTags.stream(), tags.stream().filter(tag -> !ignores(tag)))
        .distinct()
        .toList();
  }
}
