package dev.tasuki.catalogue.aws.operation;

import java.util.Locale;

/** How the command line and the policies of AWS write the names of its API. */
public final class AwsNames {
  private AwsNames() {}

  /** {@code DescribeDBClusters} → {@code describe-db-clusters}; the same for parameters. */
  public static String option(Object name) {
    return name.toString()
        .replaceAll("([a-z0-9])([A-Z])", "$1-$2")
        .replaceAll("([A-Z]+)([A-Z][a-z])", "$1-$2")
        .toLowerCase(Locale.ROOT);
  }

  /** The option for a parameter. {@code --version} would print the command line's own version. */
  public static String option(String service, Object parameter) {
    return service.equals("eks") && parameter.equals("version")
        ? "kubernetes-version"
        : option(parameter);
  }

  /** A field inside a parameter, as the API names it; the command line takes no other spelling. */
  public static String field(String service, String name) {
    return switch (service) {
      case "eks", "health" -> name;
      default -> name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    };
  }
}
