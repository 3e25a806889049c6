package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Address;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.admission.FullQuota;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.util.List;
import java.util.Optional;

/**
 * The name that a workload calls is that of no Service: the Service is gone, or the name is wrong.
 */
public final class ServiceMissing implements CallRule {
  @Override
  public Optional<Suspect> check(Situation situation, Call call) {
    if (!namesNoService(situation, call)) {
      return Optional.empty();
    }
    Workload caller = call.caller().orElseThrow();
    Optional<Suspect> quota =
        orphan(situation, call)
            .flatMap(
                _ -> FullQuota.forService(situation, namespace(call), call.address().service()));
    if (quota.isPresent()) {
      return Optional.of(quota.get().because(summary(call)));
    }
    return isMissed(situation, caller, call)
        ? Optional.of(suspect(situation, caller, call))
        : Optional.empty();
  }

  /** A variable names a Service that does not exist, and no error says so. */
  public static boolean dangles(Situation situation, Call call) {
    return !call.fails()
        && call.setting().filter(PodSetting::isVariable).isPresent()
        && namesNoService(situation, call);
  }

  /** A Service has almost that name. */
  public static boolean looksMistyped(Situation situation, Call call) {
    return similar(situation, call).isPresent();
  }

  private static boolean namesNoService(Situation situation, Call call) {
    if (call.caller().isEmpty() || call.service().isPresent()) {
      return false;
    }
    Address address = call.address();
    Cluster cluster = situation.cluster();
    boolean inside =
        address.surelyInCluster()
            || (address.maybeInCluster()
                && cluster.find("Namespace", "", namespace(call)).isPresent());
    return inside && cluster.lacks("Service", namespace(call), address.service());
  }

  /**
   * Many runtimes do not say which name they could not resolve, and a loop that waits for one may
   * say nothing.
   */
  private static boolean isMissed(Situation situation, Workload caller, Call call) {
    if (call.fails()) {
      ErrorKind latest = call.errors().getLast().kind();
      return (latest.unanswered() || latest == ErrorKind.OTHER)
          && (call.setting().isPresent() || call.failsWith(ErrorKind.NAME));
    }
    if (call.setting().isEmpty()) {
      return false;
    }
    PodSetting setting = call.setting().get();
    boolean waits =
        setting.isCommand()
            && situation.failing(caller).stream()
                .map(Pod::worst)
                .anyMatch(one -> one.init() && one.name().equals(setting.container()));
    boolean unresolved =
        situation.otherErrors(caller).stream().anyMatch(error -> error.kind() == ErrorKind.NAME);
    boolean harmed =
        situation.traffic().fails()
            && setting.isVariable()
            && (looksMistyped(situation, call) || orphan(situation, call).isPresent());
    return waits || unresolved || harmed;
  }

  private static Suspect suspect(Situation situation, Workload caller, Call call) {
    Address address = call.address();
    Optional<Workload> orphan = orphan(situation, call);
    if (orphan.isPresent()) {
      return missing(call)
          .because(Text.of("diagnosis.orphan", orphan.get()))
          .advise(
              Text.of(
                  "diagnosis.expose",
                  ApiFields.pairs(SelectsNoPod.selector(orphan.get())),
                  address.port() > 0 ? address.port() : Services.ports(orphan.get())));
    }
    Optional<String> similar = similar(situation, call);
    Optional<String> meant = similar.or(() -> withItsPort(situation, call));
    Text guess = meant.map(name -> Text.of("diagnosis.service-meant", name)).orElse(Text.EMPTY);
    Optional<ConfigEdit> edit =
        ConfigEdit.of(situation, caller)
            .filter(one -> situation.recent(one.at()) && mayHoldTheAddress(one, call))
            .findFirst();
    boolean released = Addresses.release(situation, caller, call).isPresent();
    if (edit.isPresent() && call.setting().isEmpty() && !released) {
      return new Suspect(CauseKind.WRONG_ADDRESS, edit.get().source(), summary(call))
          .reason("host")
          .in(caller)
          .because(Phrases.changed(situation, edit.get().change()))
          .because(guess)
          .advise(Text.of("diagnosis.address-in", edit.get().source(), caller));
    }
    if (edit.isPresent() || released || similar.isPresent()) {
      return Addresses.suspect(
              situation,
              caller,
              call,
              summary(call),
              call.setting(),
              value -> meant.map(name -> value.replace(address.service(), name)).orElse(value))
          .reason("host")
          .because(guess);
    }
    return missing(call)
        .because(
            call.setting()
                .map(setting -> Text.of("diagnosis.origin", setting.text()))
                .orElse(Text.EMPTY))
        .advise(Text.of("diagnosis.no-service-advice"));
  }

  /** The values of a Secret are not read. */
  private static boolean mayHoldTheAddress(ConfigEdit edit, Call call) {
    return call.setting().isPresent()
        ? call.setting().get().source().equals(edit.source().id())
        : edit.source().is("Secret") && edit.stale().isEmpty();
  }

  private static Suspect missing(Call call) {
    return new Suspect(
        CauseKind.SERVICE_MISSING,
        namespace(call),
        "Service/" + call.address().service(),
        summary(call));
  }

  private static Text summary(Call call) {
    return Text.of(
        "diagnosis.no-service",
        call.caller().orElseThrow(),
        call.address(),
        call.address().service(),
        namespace(call));
  }

  private static String namespace(Call call) {
    return call.address().namespace(call.caller().orElseThrow().namespace());
  }

  /** The workload that has the name of the Service. */
  private static Optional<Workload> orphan(Situation situation, Call call) {
    return situation.workloads().stream()
        .filter(
            one ->
                one.namespace().equals(namespace(call))
                    && one.resource().name().equals(call.address().service()))
        .findFirst();
  }

  /**
   * A Service whose name differs by a slip or a suffix, and that the caller does not know by its
   * right name.
   */
  private static Optional<String> similar(Situation situation, Call call) {
    String name = call.address().service();
    List<Call> calls = situation.calls(call.caller().orElseThrow());
    List<String> others =
        situation
            .cluster()
            .all("Service", namespace(call))
            .filter(
                service ->
                    calls.stream().noneMatch(other -> other.service().equals(Optional.of(service))))
            .filter(
                service ->
                    call.address().port() == 0
                        || Services.offers(service, List.of(call.address().port())))
            .map(ApiObject::name)
            .toList();
    return NearestName.of(name, others)
        .or(() -> others.stream().filter(name::contains).findFirst());
  }

  private static Optional<String> withItsPort(Situation situation, Call call) {
    int port = call.address().port();
    return situation
        .cluster()
        .all("Service", namespace(call))
        .filter(service -> port > 1024 && Services.offers(service, List.of(port)))
        .map(ApiObject::name)
        .findFirst();
  }
}
