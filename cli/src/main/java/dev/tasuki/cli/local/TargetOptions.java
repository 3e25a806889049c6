package dev.tasuki.cli.local;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The options that say where a run acts. */
final class TargetOptions {
  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "The context of the kubeconfig. Default: its current one.")
  Optional<String> context = Optional.empty();

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "The kubeconfig. Default: KUBECONFIG, then ~/.kube/config.")
  Optional<String> kubeconfig = Optional.empty();

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "The AWS profile. Default: the credentials that the AWS SDK finds.")
  Optional<String> profile = Optional.empty();

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "The AWS region. Default: that of the EKS cluster, AWS_REGION or the profile.")
  Optional<String> region = Optional.empty();

  @Option(
      names = "--target",
      paramLabel = "NAME",
      description = "A cluster or account of tasuki.yml. Your own credentials must reach it.")
  Optional<String> target = Optional.empty();

  /** Those that were typed, by their names. */
  SortedMap<String, String> named() {
    SortedMap<String, String> named = new TreeMap<>();
    context.ifPresent(value -> named.put("--context", value));
    kubeconfig.ifPresent(value -> named.put("--kubeconfig", value));
    profile.ifPresent(value -> named.put("--profile", value));
    region.ifPresent(value -> named.put("--region", value));
    target.ifPresent(value -> named.put("--target", value));
    return named;
  }
}
