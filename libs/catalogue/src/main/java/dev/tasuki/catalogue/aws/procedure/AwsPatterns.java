package dev.tasuki.catalogue.aws.procedure;

/** Patterns (RE2) of names that several actions take. */
final class AwsPatterns {
  static final String INSTANCE = "i-[0-9a-f]{8,17}";
  static final String INCIDENT = "[A-Za-z0-9][A-Za-z0-9_.-]{0,62}";
  static final String EKS_NAME = "[A-Za-z0-9][A-Za-z0-9_-]{0,99}";
  static final String MINOR_VERSION = "1[.][0-9]{1,3}";
  static final String RELEASE = "[A-Za-z0-9][A-Za-z0-9_.+-]{0,63}";

  /** In lower case, as RDS stores it. */
  static final String DATABASE = "[a-z][-a-z0-9]{0,62}";

  private AwsPatterns() {}
}
