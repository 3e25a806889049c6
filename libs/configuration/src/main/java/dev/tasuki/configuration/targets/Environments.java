package dev.tasuki.configuration.targets;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The environments that clusters and accounts can be in: the usual ones, and those that some list
 * {@code environments} of the file names. Any other word is taken for {@code production}, whose
 * rules are the strictest.
 */
public final class Environments {
  public static final String PRODUCTION = "production";
  public static final String FREEZES = "freezes";
  private static final List<String> USUAL = List.of(PRODUCTION, "staging", "development", "test");
  private static final String LISTS = "environments";

  private final SortedSet<String> known = new TreeSet<>(USUAL);
  private final List<Scalar> named = new ArrayList<>();

  /** Those that freezes name; {@link #named} has those of all other rules. */
  private final List<Scalar> frozen = new ArrayList<>();

  private final SortedSet<String> used = new TreeSet<>();

  private Environments() {}

  public static Environments of(YamlNode root) {
    Environments environments = new Environments();
    environments.learn(root, false, false);
    return environments;
  }

  private void learn(YamlNode node, boolean inList, boolean inFreeze) {
    switch (node) {
      case Mapping map ->
          map.entries()
              .forEach(entry ->
                  learn(
                      entry.value(),
                      entry.name().equals(LISTS),
                      inFreeze || entry.name().equals(FREEZES)));
      case Listing list -> list.items().forEach(item -> learn(item, inList, inFreeze));
      case Scalar scalar when inList -> {
        (inFreeze ? frozen : named).add(scalar);
        known.add(scalar.text());
      }
      case Scalar _, YamlNode.Nothing _ -> {}
    }
  }

  /** Reads a target's environment. A missing or unknown one counts as production, the strictest. */
  String read(MappingReader place) {
    Optional<Scalar> written = place.scalar("environment");
    String environment =
        written.filter(scalar -> !isKnown(scalar, place)).isPresent()
            ? PRODUCTION
            : written.map(Scalar::text).orElse(PRODUCTION);
    use(environment);
    return environment;
  }

  /** Those in which some place is, once all places are read. */
  public List<String> used() {
    return List.copyOf(used);
  }

  /** Some place is in this environment. */
  public void use(String environment) {
    used.add(environment);
  }

  /**
   * Warns of rules that name an environment without targets, since they never apply. Rules other
   * than freezes may name the standard environments anyway. Call it after all targets are read.
   */
  public void check(Problems problems) {
    SortedSet<String> usualOrUsed = new TreeSet<>(USUAL);
    usualOrUsed.addAll(used);
    named.forEach(scalar -> check(scalar, usualOrUsed, problems));
    frozen.forEach(scalar -> check(scalar, used.isEmpty() ? usualOrUsed : used, problems));
  }

  private void check(Scalar scalar, SortedSet<String> expected, Problems problems) {
    if (!expected.contains(scalar.text())) {
      problems.add(
          Problem.warning(
                  RunbookError.CONFIGURATION_INVALID,
                  scalar.place(),
                  Text.of("environment.empty", scalar.text()))
              .withHint(
                  NearestName.of(scalar.text(), expected)
                      .map(NearestName::proposal)
                      .orElse(Text.of("environment.empty.hint", String.join(", ", used)))));
    }
  }

  private boolean isKnown(Scalar scalar, MappingReader place) {
    if (known.contains(scalar.text())) {
      return true;
    }
    Problem problem =
        Problem.warning(
            RunbookError.CONFIGURATION_INVALID,
            scalar.place(),
            Text.of("environment.unknown", scalar.text(), PRODUCTION));
    place
        .problems()
        .add(
            problem.withHint(
                NearestName.of(scalar.text(), known)
                    .map(NearestName::proposal)
                    .orElse(
                        Text.of("write.one-of", String.join(", ", known))
                            .then(Text.of("environment.unknown.hint")))));
    return false;
  }
}
