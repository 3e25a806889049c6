package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.git.Exclusion;
import dev.tasuki.catalogue.git.FileEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Adds tags to those that Image Updater ignores for one image. */
final class ImageUpdaterEdit {
  private static final String ARGO = "argoproj.io";

  /** With the name of the setting, it must fit the 63 characters of an annotation's name. */
  private static final Pattern ALIAS = Pattern.compile("(?:[A-Za-z0-9][-\\w./]{0,50})?");

  private ImageUpdaterEdit() {}

  static String apply(Exclusion exclusion, String text) {
    Manifest manifest = Manifest.of(exclusion, text);
    List<TrackedImage> images = imagesOf(manifest);
    List<TrackedImage> named =
        images.stream().filter(image -> image.alias().equals(exclusion.alias())).toList();
    if (named.size() != 1 || !named.getFirst().is(exclusion.name())) {
      throw Updaters.noLongerApplies(exclusion);
    }
    TrackedImage image = named.getFirst();
    List<String> ignored = image.ignoring(exclusion.versions());
    if (exclusion.versions().stream().allMatch(image::ignores)) {
      return text;
    }
    // Without an alias, the annotation would hold for the other images too.
    if (!ALIAS.matcher(image.alias()).matches()
        || (image.alias().isEmpty() && images.size() > 1)
        || ignored.stream().anyMatch(tag -> tag.contains(HiddenSyntax.VALUE))) {
      throw Updaters.noLongerApplies(exclusion);
    }
    if (manifest.kind().equals("ImageUpdater")) {
      return manifest.edited(exclusion, "spec", ofResource(exclusion, manifest.data(), image));
    }
    boolean isSet = manifest.kind().equals("ApplicationSet");
    String key = TrackedImage.annotation(image.alias(), "ignore-tags");
    String field = (isSet ? "spec.template." : "") + "metadata.annotations.\"" + key + '"';
    return manifest.edited(
        exclusion,
        isSet ? "spec" : "metadata",
        List.of(set(exclusion, field, String.join(", ", ignored))));
  }

  /** None unless it is an object that configures Image Updater. */
  static List<TrackedImage> imagesOf(Manifest manifest) {
    JsonNode data = manifest.data();
    if (manifest.is(ARGO, "Application")) {
      return TrackedImage.ofAnnotations(data.at("/metadata/annotations"));
    }
    if (manifest.is(ARGO, "ApplicationSet")) {
      return TrackedImage.ofAnnotations(data.at("/spec/template/metadata/annotations"));
    }
    if (!manifest.is(TrackedImage.GROUP, "ImageUpdater")) {
      return List.of();
    }
    return IntStream.range(0, data.at("/spec/applicationRefs").size())
        .boxed()
        .flatMap(position -> TrackedImage.ofResource(data, position).stream())
        .toList();
  }

  private static List<FileEdit> ofResource(
      Exclusion exclusion, JsonNode updater, TrackedImage tracked) {
    int position = Integer.parseInt(tracked.alias().replaceFirst("/.*", ""));
    int index = TrackedImage.ofResource(updater, position).indexOf(tracked);
    JsonNode reference = updater.at("/spec/applicationRefs/" + position);
    JsonNode image = reference.path("images").path(index);
    String settings =
        "spec.applicationRefs." + position + ".images." + index + ".commonUpdateSettings.";
    List<String> ignored = tracked.ignoring(exclusion.versions());
    List<FileEdit> edits = new ArrayList<>();
    if (TrackedImage.setting("ignoreTags", image).isArray()) {
      for (String tag : ignored) {
        if (!tracked.ignores(tag) && exclusion.versions().contains(tag)) {
          edits.add(
              HiddenSyntax.edit(
                  exclusion.file(), FileEdit.Operator.ADD, settings + "ignoreTags", tag));
        }
      }
      return edits;
    }
    edits.add(set(exclusion, settings + "ignoreTags", ignored));
    if (!image.hasNonNull("commonUpdateSettings")) {
      // The API server fills a new block with defaults, which would replace the inherited values.
      for (String name : List.of("updateStrategy", "forceUpdate")) {
        JsonNode inherited = TrackedImage.setting(name, reference, updater.path("spec"));
        if (!inherited.isMissingNode()) {
          edits.add(set(exclusion, settings + name, inherited));
        }
      }
    }
    return edits;
  }

  private static FileEdit set(Exclusion exclusion, String field, Object value) {
    return HiddenSyntax.edit(exclusion.file(), FileEdit.Operator.SET, field, value);
  }
}
