package dev.tasuki.activities.aws.limit;

import dev.tasuki.activities.aws.call.AwsCall;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Services that have no endpoint in an account's own regions. */
public final class GlobalServices {
  static final String TAGGING = "resourcegroupstaggingapi";

  private static final Set<String> GLOBAL =
      Set.of(
          "account",
          "budgets",
          "ce",
          "cloudfront",
          "cost-optimization-hub",
          "health",
          "iam",
          "organizations",
          "route53",
          "savingsplans",
          "shield",
          "support",
          "trustedadvisor");
  private static final Set<String> IN_OREGON =
      Set.of("globalaccelerator", "networkmanager", "route53-recovery-cluster");
  private static final Map<String, String> HOMES =
      Map.of("aws", "us-east-1", "aws-cn", "cn-northwest-1", "aws-us-gov", "us-gov-west-1");
  private static final String OREGON = "us-west-2";

  private GlobalServices() {}

  /** Where the resources of a request are kept; empty for a regional service. */
  static Optional<String> home(AwsCall call, String partition) {
    if (IN_OREGON.contains(call.service()) && partition.equals("aws")) {
      return Optional.of(OREGON);
    }
    boolean global =
        GLOBAL.contains(call.service())
            || (call.service().equals("wafv2") && "CLOUDFRONT".equals(call.params().get("scope")));
    return Optional.ofNullable(HOMES.get(partition)).filter(_ -> global);
  }

  /** Whether a request has to go to this region: to a global service, or for its tags. */
  public static boolean needs(AwsCall call, String region, String partition) {
    if (call.service().equals(TAGGING) && call.operation().equals("GetResources")) {
      return region.equals(OREGON) || region.equals(HOMES.get(partition));
    }
    return home(call, partition).equals(Optional.of(region));
  }
}
