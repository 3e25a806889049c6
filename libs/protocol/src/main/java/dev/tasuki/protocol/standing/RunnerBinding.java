package dev.tasuki.protocol.standing;

import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.RunnerPlace;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes where and as whom a runner runs scripts, in the keys of tasuki.yml. A rotated key
 * changes nothing here.
 */
final class RunnerBinding {
  private final List<String> parts = new ArrayList<>();

  private RunnerBinding() {}

  static String of(Runner runner) {
    RunnerBinding binding = new RunnerBinding();
    binding.parts.add(runner.place().key());
    binding.add("identities", runner.identities().values().stream().map(RunnerBinding::identity));
    // With that key, the kinds of the identities decide which of them gets a reading script.
    if (runner.identities().values().stream().anyMatch(RunnerIdentity::approvedReads)) {
      binding.add("approved-reads", names(runner, RunnerIdentity::approvedReads));
      binding.add("reads", names(runner, RunnerIdentity::reads));
    }
    binding.add("encoding", runner.place().encoding().stream());
    binding.addPlace(runner.place());
    return String.join("; ", binding.parts);
  }

  private void addPlace(RunnerPlace place) {
    switch (place) {
      case SshRunner ssh -> {
        add("jump", ssh.jump().stream().map(jump -> host(jump.host())));
        add("ec2-tags", ssh.ec2Tags().entrySet().stream());
        add("port", Stream.of(ssh.port()).filter(_ -> !ssh.ec2Tags().isEmpty()));
        add("hosts", ssh.hosts().stream().map(RunnerBinding::host));
        add("tags", ssh.tags().entrySet().stream().filter(it -> !it.getValue().isEmpty()));
      }
      case SsmRunner ssm -> {
        add("ec2-tags", ssm.ec2Tags().entrySet().stream());
        add("instances", ssm.instances().stream());
        add("tags", ssm.tags().entrySet().stream().filter(it -> !it.getValue().isEmpty()));
      }
      case JobRunner job -> {
        add("namespace", Stream.of(job.namespace()));
        add("labels", job.labels().entrySet().stream());
        parts.add(Json.write(job.source()));
      }
      case PodRunner pod ->
          add(
              "workloads",
              pod.workloads().stream()
                  .map(it -> it.namespace() + "/" + it.reference() + " " + it.containers()));
      case LocalRunner _, UserSshRunner _ -> {}
    }
  }

  private static Stream<String> names(Runner runner, Predicate<RunnerIdentity> kind) {
    return runner.identities().values().stream().filter(kind).map(RunnerIdentity::name);
  }

  private static String identity(RunnerIdentity identity) {
    return identity.name()
        + " ("
        + Stream.of(
                identity.login().map(SshRunner.Login::user),
                identity.runAs(),
                identity.serviceAccount())
            .flatMap(Optional::stream)
            .collect(Collectors.joining(" → "))
        + ")";
  }

  private static String host(SshRunner.Host host) {
    String address = host.address() + ":" + host.port();
    return host.name().equals(host.address()) || host.name().equals(address)
        ? address
        : host.name() + "=" + address;
  }

  private void add(String key, Stream<?> values) {
    String joined = values.map(Object::toString).sorted().collect(Collectors.joining(", "));
    if (!joined.isEmpty()) {
      parts.add(key + ": " + joined);
    }
  }
}
