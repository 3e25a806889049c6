package dev.tasuki.activities.gitops.render.files;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The release of Argo CD, or of one of Flux's controllers. */
public record ControllerVersion(int major, int minor, int patch) {
  private static final Pattern TAG =
      Pattern.compile("(?:^|:)v?(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

  /** By the tag of its image. */
  public static Optional<ControllerVersion> of(JsonNode deployment) {
    return in(TreePaths.name(deployment.at("/spec/template/spec/containers/0/image").asText()));
  }

  public static Optional<ControllerVersion> in(String text) {
    return TAG.matcher(text)
        .results()
        .findFirst()
        .map(tag ->
            new ControllerVersion(
                Integer.parseInt(tag.group(1)),
                Integer.parseInt(tag.group(2)),
                Integer.parseInt(tag.group(3))));
  }

  public boolean isAtLeast(int... other) {
    return Arrays.compare(new int[] {major, minor, patch}, other) >= 0;
  }
}
