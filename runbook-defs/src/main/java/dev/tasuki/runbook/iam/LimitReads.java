package dev.tasuki.runbook.iam;

import dev.tasuki.configuration.targets.AccountLimits;
import java.util.ArrayList;
import java.util.List;

/** The IAM actions that the read identity needs to check account limits before a change. */
public final class LimitReads {
  private LimitReads() {}

  /** Whether an operation of IAM changes what the holders of a managed policy may do. */
  public static boolean changesPolicy(String operation) {
    return operation.endsWith("PolicyVersion");
  }

  /** Likewise, the members of a group. */
  public static boolean changesGroup(String operation) {
    return operation.endsWith("GroupPolicy");
  }

  /** The actions that are needed before this one is sent. */
  public static List<String> before(String action, AccountLimits limits) {
    String prefix = action.substring(0, action.indexOf(':'));
    List<String> reads = new ArrayList<>();
    if (prefix.equals("iam") && changesPolicy(action)) {
      reads.addAll(List.of("iam:ListEntitiesForPolicy", "iam:GetGroup"));
    }
    if (prefix.equals("iam") && changesGroup(action)) {
      reads.add("iam:GetGroup");
    }
    if (!limits.protectedTags().isEmpty()) {
      reads.add("ec2:DescribeTags");
      reads.addAll(
          switch (prefix) {
            case "ec2" -> List.<String>of();
            case "autoscaling" ->
                List.of("autoscaling:DescribeTags", "autoscaling:DescribeAutoScalingInstances");
            case "iam" -> List.of("iam:ListRoleTags", "iam:ListUserTags", "tag:GetResources");
            case "s3" -> List.of("s3:GetBucketTagging", "tag:GetResources");
            default -> List.of("tag:GetResources");
          });
    }
    return reads;
  }
}
