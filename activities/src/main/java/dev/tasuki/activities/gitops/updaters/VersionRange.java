package dev.tasuki.activities.gitops.updaters;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A range of versions in the syntax of Masterminds/semver, such as {@code >=1.0 <2 || ^3.1}. */
public record VersionRange(String text) {
  /** The library refuses a longer range. */
  static final int LONGEST = 512;

  private static final Pattern TERM =
      Pattern.compile("(!=|>=|=>|<=|=<|~>|[=<>~^]|)\\s*+" + SemanticVersion.SYNTAX);
  private static final Pattern TERMS =
      Pattern.compile("\\s*+" + TERM + "(?:(?:\\s*+,\\s*+|\\s++)" + TERM + ")*+\\s*+");
  private static final Pattern FROM_TO = Pattern.compile("([^\\s,]++)\\s++-\\s++([^\\s,]++)");

  /** Absent if it is malformed, as it is with a variable that is substituted later. */
  public static Optional<VersionRange> of(String text) {
    VersionRange range = new VersionRange(text);
    return text.length() <= LONGEST
            && range.alternatives().allMatch(one -> TERMS.matcher(spelledOut(one)).matches())
        ? Optional.of(range)
        : Optional.empty();
  }

  public boolean includes(SemanticVersion version) {
    return alternatives().anyMatch(alternative -> includes(alternative, version));
  }

  /**
   * The range without one version. Only an alternative that includes it changes: naming a
   * prerelease in another would open that to all prereleases.
   */
  VersionRange without(SemanticVersion version) {
    return new VersionRange(
        alternatives()
            .map(alternative -> {
              String terms = alternative.stripTrailing();
              String term = (terms.contains(",") ? ", !=" : " !=") + version.complete();
              return includes(alternative, version)
                  ? terms + term + alternative.substring(terms.length())
                  : alternative;
            })
            .collect(Collectors.joining("||")));
  }

  private Stream<String> alternatives() {
    return Splitter.on("||").splitToStream(text);
  }

  private static String spelledOut(String alternative) {
    return FROM_TO.matcher(alternative).replaceAll(">=$1 <=$2");
  }

  private static boolean includes(String alternative, SemanticVersion version) {
    List<MatchResult> terms = TERM.matcher(spelledOut(alternative)).results().toList();
    if (version.isPrerelease() && terms.stream().allMatch(term -> term.group(3) == null)) {
      return false;
    }
    return terms.stream()
        .allMatch(term ->
            holds(term.group(1), SemanticVersion.of(term.group(2), term.group(3)), version));
  }

  private static boolean holds(String operator, SemanticVersion bound, SemanticVersion version) {
    int written = bound.numbers().size();
    int exactly = version.compareTo(bound);
    int roughly = written == 3 ? exactly : version.compareNumbers(bound, written);
    return switch (operator) {
      case "!=" ->
          roughly != 0 || (written == 2 && !version.prerelease().equals(bound.prerelease()));
      case ">" -> written == 0 ? exactly > 0 : roughly > 0;
      case "<" -> exactly < 0;
      case ">=", "=>" -> exactly >= 0;
      case "<=", "=<" -> roughly <= 0;
      case "~", "~>" ->
          exactly >= 0
              && (bound.numbers().equals(List.of(0L, 0L, 0L))
                  || version.compareNumbers(bound, Math.min(written, 2)) == 0);
      case "^" -> exactly >= 0 && version.compareNumbers(bound, fixedByCaret(bound)) == 0;
      default -> exactly >= 0 && roughly == 0;
    };
  }

  /** A caret fixes the numbers up to the first that is not zero. */
  private static int fixedByCaret(SemanticVersion bound) {
    long zeros = bound.numbers().stream().takeWhile(number -> number == 0).count();
    return Math.min(Math.toIntExact(zeros) + 1, bound.numbers().size());
  }
}
