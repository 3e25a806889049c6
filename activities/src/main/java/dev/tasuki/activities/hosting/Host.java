package dev.tasuki.activities.hosting;

import java.util.Set;

/**
 * A node or another machine on which Tasuki runs. What is not known is empty.
 *
 * @param instance its id in EC2
 * @param nodeGroup its managed node group in EKS
 * @param zone the id of its availability zone, such as {@code apne1-az1}
 * @param names its host names and addresses
 */
record Host(String node, String instance, String nodeGroup, String zone, Set<String> names) {
  Host {
    names = Set.copyOf(names);
  }

  /** A name without a domain equals the same name in any domain. */
  boolean isCalled(String name) {
    return (!instance.isEmpty() && instance.equals(name))
        || names.stream()
            .anyMatch(own ->
                own.equalsIgnoreCase(name) || isShortFor(own, name) || isShortFor(name, own));
  }

  private static boolean isShortFor(String label, String name) {
    return !label.contains(".") && name.regionMatches(true, 0, label + ".", 0, label.length() + 1);
  }
}
