package dev.tasuki.activities.gitops.updaters;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** How an ImagePolicy of Flux chooses a tag. */
record FluxPolicy(JsonNode spec) {
  static final String GROUP = "image.toolkit.fluxcd.io";

  private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");

  /**
   * The range, if a version in it stands for one tag. With {@code extract}, later builds may have
   * the same version.
   */
  Optional<VersionRange> rangeOfTags() {
    return spec.at("/filterTags/extract").asText().isEmpty() ? range() : Optional.empty();
  }

  /** Whether the filter and the range let it choose this tag. */
  boolean admits(String tag) {
    Optional<String> value = valueOf(tag);
    if (value.isEmpty() || !spec.path("policy").has("semver")) {
      return value.isPresent();
    }
    return SemanticVersion.of(value.get())
        .filter(version -> range().map(range -> range.includes(version)).orElse(true))
        .isPresent();
  }

  /** Whether it ranks a tag that it admits above the good one. */
  boolean prefers(String tag, String goodTag) {
    if (!admits(goodTag)) {
      return true;
    }
    String value = valueOf(tag).orElseThrow();
    String good = valueOf(goodTag).orElseThrow();
    JsonNode policy = spec.path("policy");
    if (policy.has("semver")) {
      return !SemanticVersion.isLater(good, value);
    }
    boolean numbers = policy.has("numerical") && isNumber(value) && isNumber(good);
    int order =
        numbers ? new BigDecimal(value).compareTo(new BigDecimal(good)) : value.compareTo(good);
    return policy.findPath("order").asText().equalsIgnoreCase("desc") ? order <= 0 : order >= 0;
  }

  /** Whether it follows the digest of one tag. */
  boolean followsDigest() {
    return spec.path("digestReflectionPolicy").asText().equals("Always");
  }

  private Optional<VersionRange> range() {
    return VersionRange.of(spec.at("/policy/semver/range").asText());
  }

  /** What it sorts in place of a tag; absent if the filter drops the tag. */
  private Optional<String> valueOf(String tag) {
    String pattern = spec.at("/filterTags/pattern").asText();
    var filter = UpdaterPatterns.compiled(pattern);
    if (filter.isEmpty() || Manifest.isTemplated(spec.path("filterTags"))) {
      return Optional.of(tag);
    }
    var found = filter.get().matcher(tag);
    if (!found.find()) {
      return Optional.empty();
    }
    String extract = spec.at("/filterTags/extract").asText();
    Map<String, Integer> groups = new HashMap<>(filter.get().namedGroups());
    IntStream.rangeClosed(0, found.groupCount()).forEach(at -> groups.put("" + at, at));
    return Optional.of(
        VARIABLE
            .matcher(extract.isEmpty() ? tag : extract)
            .replaceAll(variable -> {
              Integer group = groups.get(variable.group(variable.group(1) == null ? 2 : 1));
              return Matcher.quoteReplacement(
                  group == null ? "" : Objects.requireNonNullElse(found.group(group), ""));
            }));
  }

  private static boolean isNumber(String value) {
    return value.matches("\\d+(?:\\.\\d+)?");
  }
}
