package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Address;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorKind;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Suspect;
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
    return call.caller()
        .filter(caller -> missing(situation, caller, call))
        .map(caller -> suspect(situation, caller, call));
  }

  private static boolean missing(Situation situation, Workload caller, Call call) {
    Address address = call.address();
    String namespace = address.namespace(caller.namespace());
    Cluster cluster = situation.cluster();
    boolean inside =
        address.surelyInCluster()
            || (address.maybeInCluster() && cluster.find("Namespace", "", namespace).isPresent());
    // Many runtimes do not say which name they could not resolve, and a loop that waits for one may
    // say nothing.
    boolean waits =
        call.setting()
            .filter(
                setting ->
                    situation.failing(caller).stream()
                        .map(Pod::worst)
                        .anyMatch(
                            one ->
                                one.init()
                                    && one.name().equals(setting.container())
                                    && setting.isCommand()))
            .isPresent();
    boolean shown =
        call.fails()
            || waits
            || (call.setting().isPresent()
                && situation.otherErrors(caller).stream()
                    .anyMatch(error -> error.kind() == ErrorKind.NAME));
    boolean answered =
        call.fails()
            && !call.errors().getLast().kind().unanswered()
            && call.errors().getLast().kind() != ErrorKind.OTHER;
    return inside
        && shown
        && !answered
        && (call.setting().isPresent() || call.failsWith(ErrorKind.NAME))
        && call.service().isEmpty()
        && cluster.lacks("Service", namespace, address.service());
  }

  private static Suspect suspect(Situation situation, Workload caller, Call call) {
    Address address = call.address();
    String namespace = address.namespace(caller.namespace());
    Text summary = Text.of("diagnosis.no-service", caller, address, address.service(), namespace);
    Optional<Workload> orphan =
        situation.workloads().stream()
            .filter(
                one ->
                    one.namespace().equals(namespace)
                        && one.resource().name().equals(address.service()))
            .findFirst();
    List<ApiObject> others = situation.cluster().all("Service", namespace).toList();
    Optional<String> near =
        NearestName.of(address.service(), others.stream().map(ApiObject::name).toList())
            .or(
                () ->
                    others.stream()
                        .filter(
                            one ->
                                address.service().contains(one.name())
                                    || one.list("/spec/ports").stream()
                                        .anyMatch(
                                            port ->
                                                address.port() > 1024
                                                    && port.path("port").asInt() == address.port()))
                        .map(ApiObject::name)
                        .findFirst());
    boolean edited =
        Addresses.release(situation, caller, call).isPresent()
            || ConfigEdit.of(situation, caller)
                .anyMatch(
                    edit ->
                        situation.recent(edit.at())
                            && call.setting()
                                .filter(one -> one.source().equals(edit.source().id()))
                                .isPresent());
    if (orphan.isEmpty() && edited) {
      return Addresses.suspect(
          situation,
          caller,
          call,
          summary,
          call.setting(),
          value -> near.map(name -> value.replace(address.service(), name)).orElse(value));
    }
    return new Suspect(
            CauseKind.SERVICE_MISSING, namespace, "Service/" + address.service(), summary)
        .because(
            orphan
                .map(one -> Text.of("diagnosis.orphan", one))
                .or(
                    () ->
                        call.setting().map(setting -> Text.of("diagnosis.origin", setting.text())))
                .orElse(Text.EMPTY))
        .advise(
            orphan
                .map(
                    one ->
                        Text.of(
                            "diagnosis.expose",
                            ApiFields.pairs(SelectsNoPod.selector(one)),
                            address.port() > 0 ? address.port() : Services.ports(one)))
                .orElseGet(() -> Text.of("diagnosis.no-service-advice")));
  }
}
