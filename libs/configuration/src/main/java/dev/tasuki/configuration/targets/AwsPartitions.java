package dev.tasuki.configuration.targets;

/** The parts of AWS that share neither accounts nor credentials. */
public final class AwsPartitions {
  private AwsPartitions() {}

  /** The partition of a region, as ARNs name it. */
  public static String of(String region) {
    return switch (region.replaceFirst("-[a-z]+-\\d+$", "")) {
      case "cn" -> "aws-cn";
      case "us-gov" -> "aws-us-gov";
      case "us-iso" -> "aws-iso";
      case "us-isob" -> "aws-iso-b";
      case "eu-isoe" -> "aws-iso-e";
      case "us-isof" -> "aws-iso-f";
      default -> "aws";
    };
  }
}
