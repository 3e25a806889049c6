package dev.tasuki.worker.doctor;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.runner.RunnerRefusals;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that a runner accepts the loaded runbooks, and has the secrets and identities it needs.
 */
record RunnerCheckup(
    TasukiConfiguration configuration,
    Runner runner,
    Supplier<List<PinnedRunbook>> runbooks,
    Secrets secrets,
    Locale language)
    implements Checkup {
  @Override
  public String part() {
    return Runner.KEY + "." + runner.name();
  }

  @Override
  public List<Diagnosis> look() {
    List<Text> problems =
        Stream.of(refusals(), missingSecrets(), readOnlyTargets())
            .flatMap(List::stream)
            .distinct()
            .toList();
    if (!problems.isEmpty()) {
      return problems.stream()
          .map(why -> new Diagnosis(part(), unseen(), why.in(language), Optional.empty()))
          .toList();
    }
    Text state =
        runner.trustsAuthors()
            ? Text.of("runner.doctor.trusts")
            : Text.of("runner.doctor.ungated", runner.ungated().size());
    return List.of(Diagnosis.good(part(), state.in(language)));
  }

  private List<Text> refusals() {
    List<Target> targets = new TargetLookup(configuration).all();
    return runbooks.get().stream()
        .flatMap(runbook -> RunnerCalls.of(runbook, Optional.empty(), targets).stream())
        .filter(call -> call.runner().equals(runner.name()))
        .flatMap(call ->
            RunnerRefusals.of(call, configuration.runners()).stream()
                .limit(1)
                .map(refusal ->
                    Text.of(
                        "runner.in-step",
                        call.runbooks().getLast() + "/" + call.step(),
                        refusal.why())))
        .toList();
  }

  private List<Text> missingSecrets() {
    List<Text> missing = new ArrayList<>();
    for (RunnerSecret secret : runner.secrets().values()) {
      if (secret instanceof RunnerSecret.OnWorker(SecretReference reference)) {
        try {
          var _ = secrets.find(reference);
        } catch (RunbookException e) {
          missing.add(e.text());
        }
      }
    }
    return missing;
  }

  private List<Text> readOnlyTargets() {
    TargetLookup lookup = new TargetLookup(configuration);
    return runner.targets().stream()
        .flatMap(name -> lookup.find(name).stream())
        .filter(
            target -> configuration.worker().pools().contains(target.pool().orElse(Pools.DEFAULT)))
        .flatMap(target -> readOnlyEntry(target).stream())
        .map(entry -> Text.of("runner.doctor.read-only", entry))
        .toList();
  }

  private Optional<String> readOnlyEntry(Target target) {
    return switch (runner.place()) {
      case JobRunner _, PodRunner _ ->
          Optional.ofNullable(configuration.clusters().get(target.name()))
              .filter(cluster -> cluster.change().isEmpty())
              .map(cluster -> "clusters." + cluster.name());
      case SsmRunner _ ->
          Optional.ofNullable(configuration.accounts().get(target.account()))
              .filter(account -> !account.changeable())
              .map(account -> "accounts." + account.name());
      case SshRunner _, LocalRunner _, UserSshRunner _ -> Optional.empty();
    };
  }
}
