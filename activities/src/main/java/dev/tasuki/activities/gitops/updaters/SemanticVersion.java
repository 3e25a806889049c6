package dev.tasuki.activities.gitops.updaters;

import com.google.common.base.Splitter;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A semantic version as the Go library Masterminds/semver reads it, which Flux and Image Updater
 * use.
 *
 * @param numbers those that are written, which are fewer than three in {@code 1.2} or {@code 1.x}
 */
public record SemanticVersion(List<Long> numbers, String prerelease)
    implements Comparable<SemanticVersion> {
  static final String SYNTAX =
      "v?((?:\\d{1,18}|[xX*])(?:\\.(?:\\d{1,18}|[xX*])){0,2})(?:-([-\\w.]+))?(?:\\+[-\\w.]+)?";

  private static final Pattern WHOLE = Pattern.compile(SYNTAX);

  public SemanticVersion {
    numbers = List.copyOf(numbers);
  }

  public static Optional<SemanticVersion> of(String tag) {
    Matcher parts = WHOLE.matcher(tag);
    return parts.matches() && parts.group(1).matches("[\\d.]+")
        ? Optional.of(of(parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  static SemanticVersion of(String numbers, @Nullable String prerelease) {
    return new SemanticVersion(
        Splitter.on('.')
            .splitToStream(numbers)
            .takeWhile(number -> Character.isDigit(number.charAt(0)))
            .map(Long::valueOf)
            .toList(),
        Objects.requireNonNullElse(prerelease, ""));
  }

  /** Whether a tag is a version, and a later one than the other tag if that is a version too. */
  static boolean isLater(String tag, String other) {
    return of(tag)
        .filter(version -> of(other).map(earlier -> version.compareTo(earlier) > 0).orElse(true))
        .isPresent();
  }

  long number(int position) {
    return position < numbers.size() ? numbers.get(position) : 0;
  }

  /** With all three numbers, because a range takes {@code 1.5} for {@code 1.5.x}. */
  String complete() {
    return number(0) + "." + number(1) + "." + number(2) + (isPrerelease() ? "-" + prerelease : "");
  }

  boolean isPrerelease() {
    return !prerelease.isEmpty();
  }

  /** Compares only so many numbers. */
  int compareNumbers(SemanticVersion other, int count) {
    return IntStream.range(0, count)
        .map(position -> Long.compare(number(position), other.number(position)))
        .filter(order -> order != 0)
        .findFirst()
        .orElse(0);
  }

  @Override
  public int compareTo(SemanticVersion other) {
    int order = compareNumbers(other, 3);
    if (order != 0) {
      return order;
    }
    if (!isPrerelease() || !other.isPrerelease()) {
      return Boolean.compare(other.isPrerelease(), isPrerelease());
    }
    return Arrays.compare(
        prerelease.split("\\.", -1),
        other.prerelease.split("\\.", -1),
        SemanticVersion::compareParts);
  }

  private static int compareParts(String one, String other) {
    boolean isNumber = one.matches("\\d+");
    if (isNumber != other.matches("\\d+")) {
      return isNumber ? -1 : 1;
    }
    return isNumber ? new BigInteger(one).compareTo(new BigInteger(other)) : one.compareTo(other);
  }
}
