package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.configuration.targets.PodWorkReader;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads {@code runners}. */
public final class RunnersReader {
  private static final List<String> PLACES = List.of("job", "pod", "ssm", "ssh");
  private static final ValueForm<String> RUNBOOK = Binder.name(Text.of("noun.runbook"));
  private static final ValueForm<String> DIGEST =
      ValueForms.matching(
          "sha256:[0-9a-f]{64}", Text.of("runner.noun.digest"), Text.of("runner.digest.hint"));
  private static final String SECRET_SOURCE =
      "env:[A-Za-z_]\\w*|file:.+|kubernetes:[-a-z0-9]+/[-a-z0-9.]+/[-\\w.]+"
          + "|aws-secretsmanager:[\\w/][-\\w/+=.@:!]*(?:#[-\\w.]+)?"
          + "|aws-parameter:[\\w/][-\\w/.:]*";

  private final Map<String, ClusterSettings> clusters;
  private final Map<String, Account> accounts;
  private final ReadingIdentities readers = new ReadingIdentities();

  public RunnersReader(Map<String, ClusterSettings> clusters, Map<String, Account> accounts) {
    this.clusters = clusters;
    this.accounts = accounts;
  }

  public SortedMap<String, Runner> runners(Binder root) {
    SortedMap<String, Runner> runners = new TreeMap<>();
    root.named(
            Runner.KEY,
            Text.of("runner.noun"),
            name -> Text.of("runner.subject", name),
            this::runner)
        .forEach((name, read) -> read.ifPresent(runner -> runners.put(name, runner)));
    readers.checkSeparate(runners, root);
    return SortedMaps.copyOf(runners);
  }

  private Optional<Runner> runner(String name, Binder in) {
    Optional<RunnerPlace> place = place(in);
    SortedMap<String, RunnerSecret> secrets = in.entries("secrets", entry -> secret(entry, in));
    List<String> runbooks = in.requiredValues("runbooks", RUNBOOK);
    List<String> targets = in.values("targets", ValueForms.declared(CrossReferences.Kind.TARGET));
    List<String> ungated = in.values("ungated", DIGEST);
    boolean trusts = in.yaml().bool("trust-runbook-authors").orElse(false);
    if (place.isEmpty()) {
      in.yaml().skip("identities");
      return Optional.empty();
    }
    Runner runner =
        new Runner(
            name,
            place.get(),
            identities(name, place.get(), in),
            secrets,
            runbooks,
            targets,
            ungated,
            trusts);
    checkTargets(runner, in);
    checkNamespaces(runner, in);
    warnOfMixedEnvironments(runner, in);
    return Optional.of(runner);
  }

  private static Optional<RunnerPlace> place(Binder in) {
    return in.exactlyOne(PLACES)
        .flatMap(key ->
            switch (key) {
              case "job" -> in.optional(key, ClusterRunnerReader::job);
              case "pod" -> in.optional(key, ClusterRunnerReader::pod);
              case "ssm" -> in.optional(key, HostRunnerReader::ssm);
              default -> in.optional(key, HostRunnerReader::ssh);
            });
  }

  private SortedMap<String, RunnerIdentity> identities(
      String runner, RunnerPlace place, Binder in) {
    List<String> secrets = in.yaml().entries("secrets").stream().map(YamlNode.Entry::name).toList();
    boolean declared = !in.yaml().entries("identities").isEmpty();
    if (declared && !place.hasApplicationIdentity()) {
      return in.named(
          "identities",
          Text.of("runner.noun.identity"),
          name -> Text.of("runner.subject.identity", name),
          (name, section) -> {
            RunnerIdentity identity = identity(name, place, secrets, section);
            readers.add(runner, identity, section.yaml().keyPlace("reads"));
            return identity;
          });
    }
    if (declared) {
      in.refuse(
          "identities",
          Text.of("runner.identities.of-application"),
          Text.of("runner.identities.of-application.hint"));
    } else if (place instanceof SshRunner || place instanceof SsmRunner) {
      String keys =
          place instanceof SshRunner ? "user: deploy, key: file:secrets/deploy" : "run-as: deploy";
      in.refuse(
          place.key(),
          Text.of("runner.identities.none", runner),
          Text.of("write.example", "identities: { deploy: { " + keys + " } }"));
    }
    RunnerIdentity only =
        new RunnerIdentity(
            RunnerIdentity.DEFAULT,
            false,
            false,
            secrets,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return new TreeMap<>(Map.of(only.name(), only));
  }

  private static RunnerIdentity identity(
      String name, RunnerPlace place, List<String> declaredSecrets, Binder in) {
    boolean reads = in.yaml().bool("reads").orElse(false);
    boolean approvedReads = in.yaml().bool("approved-reads").orElse(false);
    if (reads && approvedReads) {
      in.refuse(
          "approved-reads",
          Text.of("runner.keys.several", "reads", "approved-reads"),
          Text.of("runner.approved-reads.hint"));
    }
    // A password is an identity too, so a reading identity gets only the secrets that it lists.
    List<String> secrets =
        in.has("secrets") || in.isBlank("secrets", "[]") || reads
            ? in.values(
                "secrets",
                ValueForms.oneOf(
                    declaredSecrets, Text.of("runner.noun.own-secret"), Text.of("known.names")))
            : declaredSecrets;
    Optional<String> none = Optional.empty();
    return switch (place) {
      case SshRunner _ ->
          new RunnerIdentity(
              name,
              reads,
              approvedReads,
              secrets,
              Optional.of(HostRunnerReader.login(in)),
              in.value("sudo", HostRunnerReader.USER),
              none);
      case SsmRunner _ ->
          new RunnerIdentity(
              name,
              reads,
              approvedReads,
              secrets,
              Optional.empty(),
              in.required("run-as", HostRunnerReader.USER),
              none);
      case JobRunner _, PodRunner _, LocalRunner _, UserSshRunner _ ->
          new RunnerIdentity(
              name,
              reads,
              approvedReads,
              secrets,
              Optional.empty(),
              none,
              in.value("service-account", PodWorkReader.nameOf(Text.of("noun.service-account"))));
    };
  }

  private static Optional<RunnerSecret> secret(YamlNode.Entry entry, Binder in) {
    Text hint = Text.of("runner.secret.source.hint");
    if (!(entry.value() instanceof Scalar value)) {
      Place place = entry.key().place();
      in.refuse(
          Place.ofFile(place.file()),
          Text.of("secret.no-reference-in-line", entry.name(), place.line()),
          hint);
      return Optional.empty();
    }
    // The value comes first, because a message about the name quotes the whole line.
    if (ValueForms.secret(entry.name(), SECRET_SOURCE, hint).read(value, in).isEmpty()
        || Binder.name(Text.of("runner.noun.secret")).read(entry.key(), in).isEmpty()) {
      return Optional.empty();
    }
    String[] source = value.text().split(":", 2);
    return switch (source[0]) {
      case "kubernetes" -> {
        String[] parts = source[1].split("/", 3);
        yield Optional.of(new RunnerSecret.InKubernetes(parts[0], parts[1], parts[2]));
      }
      case "aws-secretsmanager" -> {
        String[] parts = source[1].split("#", 2);
        yield Optional.of(
            new RunnerSecret.InSecretsManager(parts[0], Stream.of(parts).skip(1).findFirst()));
      }
      case "aws-parameter" -> Optional.of(new RunnerSecret.InParameterStore(source[1]));
      default -> ValueForms.secret(entry.name()).read(value, in).map(RunnerSecret.OnWorker::new);
    };
  }

  private void checkTargets(Runner runner, Binder in) {
    boolean cluster = needsCluster(runner);
    boolean account = runner.needsAccount();
    if (runner.targets().isEmpty() && (cluster || account)) {
      in.refuse(
          runner.place().key(),
          Text.of("runner.targets.none", runner.name()),
          Text.of("write.at-least-one", "targets: [prod-a]"));
    }
    for (Scalar target : in.yaml().texts("targets")) {
      ClusterSettings settings = clusters.get(target.text());
      if (cluster && settings == null && accounts.containsKey(target.text())) {
        in.refuse(
            target.place(),
            Text.of("runner.targets.no-cluster", runner.name(), target.text()),
            Text.of("runner.targets.no-cluster.hint"));
      } else if (account && settings != null && settings.account().isEmpty()) {
        in.refuse(
            target.place(),
            Text.of("runner.targets.no-account", runner.name(), target.text()),
            Text.of("runner.targets.no-account.hint", target.text()));
      }
    }
  }

  /** The worker checks this again, together with the labels of what it finds there. */
  private void checkNamespaces(Runner runner, Binder in) {
    for (String namespace : runner.namespaces()) {
      Optional<Guarded> guard = Guarded.ofNamespace(namespace);
      for (String target : runner.targets()) {
        ClusterSettings cluster = clusters.get(target);
        if (guard.isPresent() && cluster != null && !cluster.mayChange().contains(guard.get())) {
          in.refuse(
              runner.place().key(),
              Text.of("runner.namespace.protected", namespace, target),
              Text.of("runner.namespace.protected.hint", guard.get().word(), target));
        }
      }
    }
  }

  /** Listed hosts are the same for every target, so the laxest target's rules protect them. */
  private void warnOfMixedEnvironments(Runner runner, Binder in) {
    SortedSet<String> environments = new TreeSet<>();
    for (String target : runner.targets()) {
      Optional.ofNullable(clusters.get(target))
          .ifPresent(one -> environments.add(one.environment()));
      Optional.ofNullable(accounts.get(target))
          .ifPresent(one -> environments.add(one.environment()));
    }
    if (environments.size() > 1
        && runner.place() instanceof SshRunner ssh
        && !ssh.hosts().isEmpty()) {
      in.yaml()
          .problems()
          .add(
              Problem.warning(
                      RunbookError.CONFIGURATION_INVALID,
                      in.yaml().keyPlace("targets"),
                      Text.of(
                          "runner.targets.mixed", runner.name(), String.join(", ", environments)))
                  .withHint(Text.of("runner.targets.mixed.hint")));
    }
  }

  private static boolean needsCluster(Runner runner) {
    return !runner.namespaces().isEmpty()
        || runner.secrets().values().stream().anyMatch(RunnerSecret.InKubernetes.class::isInstance);
  }
}
