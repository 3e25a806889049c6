package dev.tasuki.catalogue.aws.operation;

import java.util.Locale;

/** How the command line and the policies of AWS write the names of its API. */
public final class AwsNames {
  private AwsNames() {}

  /** What a service is called in IAM policies. */
  static String inPolicies(String service) {
    return switch (service) {
      case "docdb", "neptune" -> "rds";
      case "sso-admin" -> "sso";
      default -> service;
    };
  }

  /** {@code DescribeDBClusters} → {@code describe-db-clusters}; the same for parameters. */
  public static String option(Object name) {
    return name.toString()
        .replaceAll("([a-z0-9])([A-Z])", "$1-$2")
        .replaceAll("([A-Z]+)([A-Z][a-z])", "$1-$2")
        .toLowerCase(Locale.ROOT);
  }
}
