package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.usage.ImageName;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.util.stream.Stream;

/** Image Updater's default way to deploy: a parameter of the Application, and no commit. */
final class DirectUpdate {
  private DirectUpdate() {}

  static boolean isIn(JsonNode application, String image) {
    JsonNode annotations = application.at("/metadata/annotations");
    boolean writes =
        TrackedImage.ofAnnotations(annotations).stream().anyMatch(one -> one.is(image))
            || application.at("/metadata/managedFields").findValuesAsText("manager").stream()
                .anyMatch(manager -> manager.contains("image-updater"));
    String method = annotations.path(TrackedImage.GROUP + "/write-back-method").asText();
    return writes && !method.strip().startsWith("git") && overrides(application, image);
  }

  private static boolean overrides(JsonNode application, String image) {
    ImageName name = ImageName.of(image);
    String version = name.digest().isEmpty() ? name.tag() : name.digest();
    JsonNode spec = application.path("spec");
    Stream<String> images =
        spec.findValues("kustomize").stream()
            .flatMap(kustomize -> ApiFields.texts(kustomize.path("images")).stream())
            .filter(entry -> entry.contains(name.repository()));
    return Stream.concat(images, spec.findValuesAsText("value").stream())
        .anyMatch(value ->
            version.isEmpty()
                ? value.contains(name.repository())
                : value.replaceFirst("(?s).*[:@](?<!sha256:)", "").equals(version));
  }
}
