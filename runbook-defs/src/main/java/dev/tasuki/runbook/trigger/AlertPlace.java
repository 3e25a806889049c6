package dev.tasuki.runbook.trigger;

import java.util.List;

/**
 * Where the failure is, in the words of the source. What it does not say is empty.
 *
 * @param account id of an AWS account
 * @param cluster ARN, EKS name or configured name
 * @param resources ARNs or ids
 */
public record AlertPlace(String account, String region, String cluster, List<String> resources) {
  public AlertPlace {
    resources = List.copyOf(resources);
  }
}
