package dev.tasuki.activities.gitops.render.program;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Helm's ranges of versions, such as {@code ^1.2}, {@code 1.x} and {@code >=1.0, <2 || 3.1 - 3.4}.
 */
final class VersionRange {
  private static final int LONGEST = 512;
  private static final Pattern BOUND =
      Pattern.compile("\\G[\\s,]*(!=|>=|=>|<=|=<|~>|[=><~^]?)\\s*([-\\w.*+]+)[\\s,]*");

  private record Bound(String operator, ChartVersion version) {
    boolean allows(ChartVersion other) {
      int given = version.numbers().size();
      int order = other.compareTo(version);
      // An open bound such as 1.2 stands for all of 1.2.x.
      int within = given == 3 ? order : other.compareFirst(given, version);
      return switch (operator) {
        case "!=" -> within != 0;
        case ">" -> given == 0 ? order > 0 : within > 0;
        case "<" -> order < 0;
        case ">=", "=>" -> order >= 0;
        case "<=", "=<" -> within <= 0;
        case "~", "~>" -> order >= 0 && other.compareFirst(Math.min(given, 2), version) == 0;
        case "^" -> order >= 0 && other.compareFirst(Math.min(given, fixed()), version) == 0;
        default -> order >= 0 && within == 0;
      };
    }

    /** A caret fixes the numbers up to the first that is not zero. */
    private int fixed() {
      if (version.number(0) > 0) {
        return 1;
      }
      return version.number(1) > 0 ? 2 : 3;
    }
  }

  private VersionRange() {}

  static boolean isExact(String range) {
    return ChartVersion.of(range).filter(version -> version.numbers().size() == 3).isPresent();
  }

  /** The version that is written exactly so, else the highest in the range. */
  static Optional<String> highest(String range, List<String> versions) {
    if (versions.contains(range)) {
      return Optional.of(range);
    }
    if (range.length() > LONGEST) {
      return Optional.empty();
    }
    List<List<Bound>> choices =
        Stream.of((range.isEmpty() ? "*" : range).split("\\|\\|", -1))
            .flatMap(choice -> bounds(choice).stream())
            .toList();
    return versions.stream()
        .filter(text -> text.matches("v?\\d.*") && isIn(choices, text))
        .max(Comparator.comparing(text -> ChartVersion.of(text).orElseThrow()));
  }

  /** A prerelease counts only where a bound names one. */
  private static boolean isIn(List<List<Bound>> choices, String text) {
    Optional<ChartVersion> version = ChartVersion.of(text);
    return version.isPresent()
        && choices.stream()
            .filter(
                bounds ->
                    version.get().prerelease().isEmpty()
                        || bounds.stream().anyMatch(one -> !one.version().prerelease().isEmpty()))
            .anyMatch(bounds -> bounds.stream().allMatch(one -> one.allows(version.get())));
  }

  private static Optional<List<Bound>> bounds(String choice) {
    String written = choice.replaceAll("([^\\s,]+)\\s+-\\s+(\\S+)", ">=$1 <=$2");
    List<Bound> bounds = new ArrayList<>();
    int end = 0;
    for (Matcher one = BOUND.matcher(written); one.find(); end = one.end()) {
      Optional<ChartVersion> version = ChartVersion.of(one.group(2));
      if (version.isEmpty()) {
        return Optional.empty();
      }
      bounds.add(new Bound(one.group(1), version.get()));
    }
    return end == written.length() && end > 0 ? Optional.of(bounds) : Optional.empty();
  }
}
