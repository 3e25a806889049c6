package dev.tasuki.activities.gitops.render.program;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A semantic version, as leniently as Helm reads it.
 *
 * @param numbers up to three; a range leaves the others open, and in a version they are zero
 * @param prerelease empty for a release
 */
record ChartVersion(List<Long> numbers, String prerelease) implements Comparable<ChartVersion> {
  private static final String PART = "(\\d{1,18}|[xX*])";
  private static final Pattern FORM =
      Pattern.compile(
          "v?" + PART + "(?:\\." + PART + ")?(?:\\." + PART + ")?(?:-([-\\w.]+))?(?:\\+[-\\w.]+)?");

  static Optional<ChartVersion> of(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    List<Long> numbers =
        IntStream.rangeClosed(1, 3)
            .mapToObj(parts::group)
            .takeWhile(part -> part != null && Character.isDigit(part.charAt(0)))
            .map(Long::valueOf)
            .toList();
    return Optional.of(new ChartVersion(numbers, parts.group(4) == null ? "" : parts.group(4)));
  }

  long number(int place) {
    return place < numbers.size() ? numbers.get(place) : 0;
  }

  /** Compares only so many numbers. */
  int compareFirst(int count, ChartVersion other) {
    for (int place = 0; place < count; place++) {
      if (number(place) != other.number(place)) {
        return Long.compare(number(place), other.number(place));
      }
    }
    return 0;
  }

  @Override
  public int compareTo(ChartVersion other) {
    int order = compareFirst(3, other);
    if (order != 0 || prerelease.isEmpty() || other.prerelease.isEmpty()) {
      return order != 0 ? order : Boolean.compare(prerelease.isEmpty(), other.prerelease.isEmpty());
    }
    String[] own = prerelease.split("\\.", -1);
    String[] others = other.prerelease.split("\\.", -1);
    return Arrays.compare(own, others, ChartVersion::compareIdentifiers);
  }

  private static int compareIdentifiers(String one, String other) {
    boolean isNumber = one.matches("\\d+");
    if (isNumber != other.matches("\\d+")) {
      return isNumber ? -1 : 1;
    }
    return isNumber ? new BigInteger(one).compareTo(new BigInteger(other)) : one.compareTo(other);
  }
}
