package dev.tasuki.protocol.oneoff;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.policy.OneOffRule;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.runbook.iam.WrittenCall;
import dev.tasuki.runs.start.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the rules of {@code policy.one-off} let runs do on one target, from which roles follow. */
public record PossibleCalls(OneOffBounds bounds, Target target) {
  /** The rules that name the target. */
  private List<OneOffRule> rules() {
    return bounds.rules().stream().filter(rule -> rule.targets().contains(target.name())).toList();
  }

  /**
   * Each allowed action with each of its listed variants, and their inverses. Only constant inputs
   * are given. Nobody can list custom resources, so they are left out. So is the kind Secret, since
   * nobody who allows {@code kubernetes.get} expects a role that reads every Secret.
   */
  public List<WrittenCall> calls() {
    List<WrittenCall> calls = new ArrayList<>();
    for (OneOffRule rule : rules()) {
      Stream.concat(actions(rule), operations(rule))
          .map(facts -> new WrittenCall(facts, new TreeMap<>(facts.constants()), true))
          .filter(call -> !"Secret".equals(call.inputs().get("kind")))
          .forEach(call -> {
            calls.add(call);
            call.inverse(bounds.catalogue()).ifPresent(calls::add);
          });
    }
    return calls;
  }

  private Stream<ContractFacts> actions(OneOffRule rule) {
    return bounds.catalogue().all().stream()
        .filter(contract -> rule.allowsAction(contract.name()) && worksHere(contract))
        .flatMap(contract ->
            contract.variants().isEmpty()
                ? Stream.of(contract.facts(new TreeMap<>()))
                : contract.variants().all().stream().map(contract::facts));
  }

  private boolean worksHere(ActionContract<?, ?> contract) {
    return switch (contract.place()) {
      case NONE -> true;
      case ACCOUNT -> target.isPlace();
      case CLUSTER -> target.kind().equals(TargetKind.CLUSTER.word());
    };
  }

  /** Without the operations that {@code aws.call} refuses. */
  private Stream<ContractFacts> operations(OneOffRule rule) {
    return rule.operations().stream()
        .filter(_ -> worksHere(CallAws.CONTRACT))
        .map(pattern -> pattern.substring(0, pattern.indexOf(' ')))
        .distinct()
        .flatMap(name -> AwsServices.find(name).stream())
        .flatMap(service ->
            service.operationNames().stream()
                .filter(operation -> rule.allowsOperation(service.name(), operation))
                .map(operation -> Map.of("service", service.name(), "operation", operation)))
        .map(with -> CallAws.CONTRACT.choose(new TreeMap<>(with)))
        .filter(ContractFacts.class::isInstance)
        .map(ContractFacts.class::cast);
  }

  /** The allowed runners that serve the target, with that target and the allowed secrets only. */
  public List<Runner> runners() {
    List<Runner> runners = new ArrayList<>();
    for (OneOffRule rule : rules()) {
      rule.runners()
          .forEach((name, scripts) -> {
            Runner whole = bounds.runners().get(name);
            if (whole != null && whole.targets().contains(target.name())) {
              runners.add(narrowed(whole, scripts));
            }
          });
    }
    return runners;
  }

  private Runner narrowed(Runner whole, OneOffRule.Scripts scripts) {
    SortedMap<String, RunnerSecret> secrets = new TreeMap<>(whole.secrets());
    secrets.keySet().retainAll(scripts.secrets());
    return new Runner(
        whole.name(),
        whole.place(),
        whole.identities(),
        secrets,
        whole.runbooks(),
        List.of(target.name()),
        whole.ungated(),
        whole.trustsAuthors());
  }
}
