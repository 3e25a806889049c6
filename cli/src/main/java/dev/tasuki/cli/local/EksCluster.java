package dev.tasuki.cli.local;

import dev.tasuki.cli.KubeContexts;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the name of a kubeconfig's cluster tells, if {@code aws eks update-kubeconfig} or eksctl has
 * written it.
 *
 * @param account eksctl does not write it
 */
record EksCluster(String name, String region, Optional<String> account) {
  private static final Pattern ARN =
      Pattern.compile("arn:aws[-a-z]*:eks:([-a-z0-9]+):(\\d{12}):cluster/([-\\w]+)");
  private static final Pattern EKSCTL = Pattern.compile("([-\\w]+)\\.([-a-z0-9]+)\\.eksctl\\.io");

  static Optional<EksCluster> of(KubeContexts.KubeContext context) {
    String cluster = context.entry().getOrDefault("cluster", "");
    Matcher arn = ARN.matcher(cluster);
    if (arn.matches()) {
      return Optional.of(new EksCluster(arn.group(3), arn.group(1), Optional.of(arn.group(2))));
    }
    Matcher eksctl = EKSCTL.matcher(cluster);
    return eksctl.matches()
        ? Optional.of(new EksCluster(eksctl.group(1), eksctl.group(2), Optional.empty()))
        : Optional.empty();
  }
}
