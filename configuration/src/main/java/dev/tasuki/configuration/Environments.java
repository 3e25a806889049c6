package dev.tasuki.configuration;

import dev.tasuki.problem.NearestName;
import dev.tasuki.problem.Problem;
import dev.tasuki.problem.Problems;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.yaml.MappingReader;
import dev.tasuki.yaml.YamlNode;
import dev.tasuki.yaml.YamlNode.Listing;
import dev.tasuki.yaml.YamlNode.Mapping;
import dev.tasuki.yaml.YamlNode.Scalar;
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
final class Environments {
  static final String PRODUCTION = "production";
  private static final List<String> USUAL = List.of(PRODUCTION, "staging", "development", "test");
  private static final String LISTS = "environments";

  private final SortedSet<String> known = new TreeSet<>(USUAL);
  private final List<Scalar> named = new ArrayList<>();
  private final SortedSet<String> used = new TreeSet<>();

  private Environments() {}

  static Environments of(YamlNode root) {
    Environments environments = new Environments();
    environments.learn(root, false);
    return environments;
  }

  private void learn(YamlNode node, boolean inList) {
    switch (node) {
      case Mapping map ->
          map.entries().forEach(entry -> learn(entry.value(), entry.name().equals(LISTS)));
      case Listing list -> list.items().forEach(item -> learn(item, inList));
      case Scalar scalar when inList -> {
        named.add(scalar);
        known.add(scalar.text());
      }
      case Scalar _, YamlNode.Nothing _ -> {}
    }
  }

  /** The environment of a place; silence is never a lesser one. */
  String read(MappingReader place) {
    Optional<Scalar> written = place.scalar("environment");
    String environment =
        written.filter(scalar -> !isKnown(scalar, place)).isPresent()
            ? PRODUCTION
            : written.map(Scalar::text).orElse(PRODUCTION);
    used.add(environment);
    return environment;
  }

  /** A rule for an environment in which nothing is holds nowhere, once all places are read. */
  void check(Problems problems) {
    for (Scalar scalar : named) {
      if (!used.contains(scalar.text()) && !USUAL.contains(scalar.text())) {
        SortedSet<String> others = new TreeSet<>(USUAL);
        others.addAll(used);
        problems.add(
            Problem.warning(
                    RunbookError.CONFIGURATION_INVALID,
                    scalar.place(),
                    "no cluster or account is in the environment \"%s\", so that this holds nowhere"
                        .formatted(scalar.text()))
                .withHint(
                    NearestName.of(scalar.text(), others)
                        .map("did you mean \"%s\"?"::formatted)
                        .orElse("they are in: " + String.join(", ", used))));
      }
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
            "nothing in this file knows an environment \"%s\", so that it counts as \"%s\""
                .formatted(scalar.text(), PRODUCTION));
    place
        .problems()
        .add(
            problem.withHint(
                NearestName.of(scalar.text(), known)
                    .map("did you mean \"%s\"?"::formatted)
                    .orElse(
                        "write one of: %s; or give it rules of its own under \"policy\""
                            .formatted(String.join(", ", known)))));
    return false;
  }
}
