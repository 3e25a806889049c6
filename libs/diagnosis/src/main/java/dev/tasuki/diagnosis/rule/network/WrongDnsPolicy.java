package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Address;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A pod's own DNS settings make its lookups fail. All its names are judged together, so that none
 * of them is blamed, and errors that name no host count too.
 */
public final class WrongDnsPolicy implements DnsRule, WorkloadRule {
  /** No server has answered, which is not the same as an unknown name. */
  private static final Pattern UNANSWERED =
      Pattern.compile(
          "(?i)temporary failure|eai_again|try again|timeout|timed out|refused|unreachable");

  @Override
  public Optional<Suspect> check(Situation situation, Workload caller, Call call) {
    if (!failedLookups(situation, caller).isEmpty()) {
      return hasAnotherReason(situation, caller, call) && !isCertain(situation, caller)
          ? Optional.empty()
          : ofLookups(situation, caller);
    }
    // A time-out alone is put down to a lookup only if the settings have just changed.
    return new PodResolver(situation.cluster(), caller)
        .ofAnyService()
        .filter(_ -> call.service().isPresent() && wasReleased(situation, caller))
        .map(flaw -> ofService(situation, caller, flaw, call.service().orElseThrow()));
  }

  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    List<ErrorLine> errors = failedLookups(situation, workload);
    List<Pod> failing = situation.failing(workload);
    boolean telling =
        failing.isEmpty()
            ? ErrorLine.count(errors) >= ErrorLine.TELLING
            : errors.stream().anyMatch(error -> failing.contains(error.pod()));
    if (!telling
        || situation.calls(workload).stream()
            .anyMatch(
                call -> call.failsWith(ErrorKind.NAME) || check(situation, call).isPresent())) {
      return Optional.empty();
    }
    Call unnamed =
        new Call(
            Optional.of(workload),
            new Address("", 0),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            errors);
    return check(situation, workload, unnamed)
        .map(suspect -> suspect.restsOn(errors).because(Phrases.logs(unnamed)));
  }

  private static List<ErrorLine> failedLookups(Situation situation, Workload workload) {
    return situation.errors(workload).stream()
        .filter(error -> error.kind() == ErrorKind.NAME)
        .toList();
  }

  private static boolean isCertain(Situation situation, Workload caller) {
    Optional<PodResolver.Flaw> flaw = new PodResolver(situation.cluster(), caller).ofAnyService();
    return flaw.filter(PodResolver.Flaw::certain).isPresent() || wasReleased(situation, caller);
  }

  private static boolean wasReleased(Situation situation, Workload caller) {
    return situation.recentRelease(caller, TemplateFields.DNS).isPresent();
  }

  /** Unusual settings may have worked for years. */
  private static boolean hasAnotherReason(Situation situation, Workload caller, Call call) {
    return new DnsDown().check(situation, caller, call).isPresent()
        || new WrongCorefile().check(situation, caller, call).isPresent()
        || BlockedTraffic.of(situation, call).stream().anyMatch(one -> one.backend().isEmpty());
  }

  private static Optional<Suspect> ofLookups(Situation situation, Workload caller) {
    PodResolver resolver = new PodResolver(situation.cluster(), caller);
    for (Map.Entry<String, ApiObject> named : unresolvedServices(situation, caller).entrySet()) {
      Optional<PodResolver.Flaw> flaw = resolver.of(named.getKey());
      if (flaw.isPresent()) {
        return Optional.of(ofService(situation, caller, flaw.get(), named.getValue()));
      }
    }
    long names =
        situation.calls(caller).stream()
            .filter(call -> call.failsWith(ErrorKind.NAME))
            .map(call -> call.address().host())
            .distinct()
            .count();
    boolean everywhere =
        names > 1
            || failedLookups(situation, caller).stream()
                .anyMatch(error -> UNANSWERED.matcher(error.text()).find());
    Optional<PodResolver.Flaw> flaw =
        wasReleased(situation, caller)
            ? resolver.ofAnyService()
            : resolver.ofAnyName().filter(_ -> everywhere);
    if (flaw.isEmpty()) {
      return Optional.empty();
    }
    String setting = (flaw.get().certain() ? "dnsPolicy " : "") + flaw.get().setting();
    Text summary = Text.of("diagnosis.resolver-fails", caller, setting);
    return Optional.of(suspect(situation, caller, flaw.get(), summary));
  }

  /** By the names that it uses. If an error names none, any that it calls may be meant. */
  private static Map<String, ApiObject> unresolvedServices(Situation situation, Workload caller) {
    List<ErrorLine> unnamed =
        situation.otherErrors(caller).stream()
            .filter(error -> error.kind() == ErrorKind.NAME)
            .toList();
    Map<String, ApiObject> services = new LinkedHashMap<>();
    for (Call call : situation.calls(caller)) {
      if (!call.address().isIp() && (call.failsWith(ErrorKind.NAME) || !unnamed.isEmpty())) {
        call.service().ifPresent(service -> services.put(call.address().host(), service));
      }
    }
    for (ErrorLine error : unnamed) {
      for (String word : error.text().split("[^-\\w.]+", -1)) {
        Address address = new Address(word, 0);
        situation
            .cluster()
            .find("Service", address.namespace(caller.namespace()), address.service())
            .filter(service -> !situation.services().of(caller).contains(service))
            .ifPresent(service -> services.put(word, service));
      }
    }
    // A headless Service has no record while none of its pods is Ready.
    services
        .values()
        .removeIf(service ->
            service.text("/spec/clusterIP").equals("None")
                && situation.services().backends(service).stream()
                    .allMatch(one -> one.ready().isEmpty())
                && !isCertain(situation, caller));
    return services;
  }

  private static Suspect ofService(
      Situation situation, Workload caller, PodResolver.Flaw flaw, ApiObject service) {
    Text summary =
        flaw.certain()
            ? Text.of("diagnosis.dns-policy", caller, flaw.setting(), service)
            : Text.of("diagnosis.resolver-misses", caller, flaw.setting(), service);
    return suspect(situation, caller, flaw, summary);
  }

  private static Suspect suspect(
      Situation situation, Workload caller, PodResolver.Flaw flaw, Text summary) {
    PodResolver resolver = new PodResolver(situation.cluster(), caller);
    boolean mounted = flaw.reason().equals("resolv-conf");
    Suspect suspect =
        new Suspect(CauseKind.DNS_POLICY, caller.resource(), summary)
            .reason(flaw.reason())
            .in(caller)
            .advise(Text.of("diagnosis.resolver-advice", resolver.clusterPolicy()));
    boolean editable = !caller.isJob() && !caller.resource().is("Pod");
    if (editable
        && !mounted
        && !flaw.reason().equals("ndots")
        && (flaw.certain() || resolver.policy().equals("None"))) {
      suspect.fix(
          ProposedFix.restore(
              caller.resource(),
              "/spec/template/spec/dnsPolicy",
              TextNode.valueOf(resolver.clusterPolicy())));
    }
    TemplateFields fields = mounted ? TemplateFields.VOLUMES : TemplateFields.DNS;
    return situation
        .recentRelease(caller, fields)
        .map(one -> suspect.blame(situation, caller, one, fields))
        .orElse(suspect);
  }
}
