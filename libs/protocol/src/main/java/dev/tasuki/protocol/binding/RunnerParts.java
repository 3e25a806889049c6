package dev.tasuki.protocol.binding;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.RunnerRules;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.start.Target;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where and as whom a script runs, and where its secrets come from. The step's own inputs name the
 * host, so an edit of the runner's other hosts, identities and secrets changes nothing here.
 */
record RunnerParts(Map<String, Runner> runners) {
  /** Its name is {@code RUNNER/IDENTITY}. */
  static final String RUNNER = "runner";

  /** Its name is {@code RUNNER/SECRET}. */
  static final String SECRET = "secret";

  /** The only host of the runner of this name, to which a step goes if it names none. */
  static final String HOST = "host";

  List<BoundPart> namedBy(String action, Map<String, ?> input, Target target) {
    Runner runner = runners.get(String.valueOf(input.get(RUNNER)));
    if (runner == null) {
      return List.of();
    }
    RunnerIdentity identity =
        new RunnerRules(runner)
            .identity(
                Optional.ofNullable(input.get("identity")).map(Object::toString),
                ScriptRules.reads(action));
    List<BoundPart> parts = new ArrayList<>();
    parts.add(BoundPart.named(RUNNER, runner.name() + "/" + identity.name(), target.name()));
    if (!input.containsKey(HOST)) {
      parts.add(BoundPart.named(HOST, runner.name(), target.name()));
    }
    if (input.get("secrets") instanceof Map<?, ?> secrets) {
      secrets.values().stream()
          .map(String::valueOf)
          .filter(reference -> reference.startsWith(RunnerSecret.PREFIX))
          .map(reference -> reference.substring(RunnerSecret.PREFIX.length()))
          .forEach(name ->
              parts.add(BoundPart.named(SECRET, runner.name() + "/" + name, target.name())));
    }
    if (!runner.namespaces().isEmpty()
        || runner.secrets().values().stream()
            .anyMatch(RunnerSecret.InKubernetes.class::isInstance)) {
      parts.addAll(ConfiguredDestinations.ofTarget(TargetKind.CLUSTER, target));
    } else if (runner.needsAccount()) {
      parts.addAll(ConfiguredDestinations.ofTarget(TargetKind.ACCOUNT, target));
    }
    return List.copyOf(parts);
  }

  Optional<String> valueOf(BoundPart part) {
    if (part.kind().equals(HOST)) {
      return Optional.ofNullable(runners.get(part.name())).flatMap(RunnerParts::onlyHost);
    }
    int slash = part.name().indexOf('/');
    String own = part.name().substring(slash + 1);
    return Optional.ofNullable(runners.get(part.name().substring(0, slash)))
        .flatMap(runner ->
            part.kind().equals(SECRET)
                ? Optional.ofNullable(runner.secrets().get(own)).map(RunnerParts::source)
                : Optional.ofNullable(runner.identities().get(own)).map(it -> place(runner, it)));
  }

  private static String place(Runner runner, RunnerIdentity identity) {
    Map<String, Object> keys = new LinkedHashMap<>(Map.of("kind", runner.place().key()));
    identity.login().ifPresent(login -> keys.put("user", login.user()));
    identity.runAs().ifPresent(user -> keys.put("as", user));
    identity.serviceAccount().ifPresent(name -> keys.put("service-account", name));
    runner.place().encoding().ifPresent(name -> keys.put("encoding", name));
    switch (runner.place()) {
      case SshRunner ssh -> {
        keys.put("port", ssh.port());
        ssh.jump().ifPresent(it -> keys.put("jump", it.host().address() + ":" + it.host().port()));
      }

      case JobRunner job -> {
        keys.put("namespace", job.namespace());
        if (job.source() instanceof JobRunner.FromImage source) {
          keys.put("image", source.image());
          source.volumesFor(identity).forEach(it -> keys.put(it.path(), it.source()));
          source.runAsUser().ifPresent(user -> keys.put("run-as-user", user));
        }
      }

      case LocalRunner local -> keys.put("directory", local.directory());
      case PodRunner _, SsmRunner _, UserSshRunner _ -> {}
    }
    runner
        .workloads()
        .forEach(it -> keys.put(it.namespace() + "/" + it.reference(), it.containers()));
    return ConfiguredDestinations.listed(keys);
  }

  private static Optional<String> onlyHost(Runner runner) {
    List<String> hosts =
        switch (runner.place()) {
          case SshRunner ssh -> ssh.hosts().stream().map(SshRunner.Host::name).toList();
          case SsmRunner ssm -> ssm.instances();
          case JobRunner _, PodRunner _, LocalRunner _, UserSshRunner _ -> List.of();
        };
    return hosts.stream().findFirst().filter(_ -> hosts.size() == 1);
  }

  private static String source(RunnerSecret secret) {
    return switch (secret) {
      case RunnerSecret.OnWorker it -> it.reference().text();
      case RunnerSecret.InKubernetes it ->
          "kubernetes:" + String.join("/", it.namespace(), it.name(), it.key());
      case RunnerSecret.InSecretsManager it ->
          "aws-secretsmanager:" + it.id() + it.field().map("#"::concat).orElse("");
      case RunnerSecret.InParameterStore it -> "aws-parameter:" + it.name();
    };
  }
}
