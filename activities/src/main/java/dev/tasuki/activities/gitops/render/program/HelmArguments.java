package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps {@code helm template} to the checkout. Without further flags, it gives a template no
 * environment, no name lookups and no cluster, runs no post-renderer, and fetches no dependency.
 */
final class HelmArguments {
  private static final Set<String> VALUED =
      Set.of(
          "--name-template",
          "--namespace",
          "--kube-version",
          "--api-versions",
          "--values",
          "-f",
          "--set",
          "--set-string",
          "--set-json",
          "--set-literal",
          "--set-file");

  /** A {@code $ref} in {@code values.schema.json} would read any file or address. */
  private static final String NO_SCHEMA = "--skip-schema-validation";

  private static final Set<String> SWITCHES =
      Set.of(
          "--include-crds", "--skip-crds", "--skip-tests", "--no-hooks", "--is-upgrade", NO_SCHEMA);

  /** A key, whose special characters may be escaped, and one path. */
  private static final Pattern ONE_FILE = Pattern.compile("(?:[^=,\\\\]|\\\\.)++=([^,\\\\{]+)");

  private HelmArguments() {}

  static List<String> checked(List<String> words, CheckoutBorder checkout, Path folder)
      throws NotRendered, IOException {
    Arguments arguments = Arguments.of(words, "template", VALUED, SWITCHES);
    String chart = arguments.operands().getLast();
    requireFile(chart, checkout, folder);
    checkout.requireAllInside(checkout.resolve(folder, chart));
    for (String file : arguments.valuesOf("--values", "-f")) {
      // Helm reads the value as a line of CSV.
      if (file.matches("(?s).*[,\"\r\n].*")) {
        throw unusable(file, checkout);
      }
      requireFile(file, checkout, folder);
    }
    for (String assignment : arguments.valuesOf("--set-file")) {
      Matcher one = ONE_FILE.matcher(assignment);
      if (!one.matches()) {
        throw unusable(assignment, checkout);
      }
      requireFile(one.group(1), checkout, folder);
    }
    return Stream.concat(words.stream(), Stream.of(NO_SCHEMA)).toList();
  }

  /** Helm would take a chart that is no file for the name of one in a repository. */
  private static void requireFile(String name, CheckoutBorder checkout, Path folder)
      throws NotRendered, IOException {
    if (!Files.exists(checkout.resolve(folder, name))) {
      throw new NotRendered(Text.of("render-program.no-file", checkout.shown(name)));
    }
  }

  private static NotRendered unusable(String name, CheckoutBorder checkout) {
    return new NotRendered(Text.of("render-program.name", checkout.shown(name)));
  }
}
