package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.node.IntNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A workload calls a port that the Service does not have, or calls itself by mistake. */
public final class WrongPort implements CallRule {
  @Override
  public Optional<Suspect> check(Situation situation, Call call) {
    // A caller that logs nothing may still be why the requests of others fail.
    boolean felt =
        call.fails()
            || (situation.traffic().fails()
                && call.setting().filter(PodSetting::isVariable).isPresent()
                && call.address().port() > 0);
    if (!felt || call.failsWith(ErrorKind.ANSWER) || call.caller().isEmpty()) {
      return Optional.empty();
    }
    Workload caller = call.caller().get();
    if (call.address().isLocal()) {
      return callsItself(situation, caller, call);
    }
    // A Service of the type ExternalName is only a name in DNS, whatever ports it lists.
    Optional<ApiObject> service =
        call.service()
            .filter(
                one ->
                    !one.list("/spec/ports").isEmpty()
                        && !one.text("/spec/type").equals("ExternalName"));
    return service
        .flatMap(one -> check(situation, caller, call, one))
        .map(suspect -> withItsRow(suspect.reason("port"), call));
  }

  private static Optional<Suspect> callsItself(Situation situation, Workload caller, Call call) {
    boolean hasSidecar =
        caller.live().stream()
            .anyMatch(
                pod ->
                    pod.containers().stream().filter(one -> !one.init() || one.sidecar()).count()
                        > 1);
    boolean mayListen = hasSidecar || Services.ports(caller).contains(call.address().port());
    if (!call.failsWith(ErrorKind.REFUSED)
        || !situation.mayDoHarm(caller)
        || (mayListen && Addresses.release(situation, caller, call).isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        Addresses.suspect(
                situation,
                caller,
                call,
                Text.of("diagnosis.calls-itself", caller, call.address()),
                call.setting(),
                value -> value)
            .reason("host"));
  }

  private static Optional<Suspect> check(
      Situation situation, Workload caller, Call call, ApiObject service) {
    List<String> ports = service.at("/spec/ports").findValuesAsText("port");
    int port = call.address().port();
    if (port == 0) {
      return withoutPort(situation, caller, call, service, ports);
    }
    boolean direct =
        service.text("/spec/clusterIP").equals("None")
            && situation.backends(call).stream()
                .anyMatch(
                    one -> Services.ports(one).isEmpty() || Services.ports(one).contains(port));
    if (!call.ports().isEmpty() || direct) {
      return Optional.empty();
    }
    Text summary =
        Text.of("diagnosis.wrong-port", caller, call.address(), service, String.join(", ", ports));
    if (call.setting().isEmpty()) {
      // The configuration has another port by now.
      Optional<ConfigEdit> unseen =
          ConfigEdit.of(situation, caller).filter(edit -> !edit.stale().isEmpty()).findFirst();
      if (unseen.isPresent()) {
        return unseen.map(edit -> edit.staleSuspect().because(summary));
      }
      if (isConfiguredInAnother(situation, call)) {
        return Optional.empty();
      }
    }
    Text edited = Phrases.edited(situation, service, "spec.ports");
    if (!edited.isEmpty()
        && ports.size() == 1
        && Addresses.release(situation, caller, call).isEmpty()) {
      return Optional.of(
          new Suspect(CauseKind.WRONG_ADDRESS, service, summary)
              .because(edited)
              .fix(ProposedFix.restore(service, "/spec/ports/0/port", IntNode.valueOf(port))));
    }
    return Optional.of(
        Addresses.suspect(
            situation,
            caller,
            call,
            summary,
            call.portSetting().or(call::setting),
            value -> value.replace(String.valueOf(port), ports.getFirst())));
  }

  /** In place of a missing NAME_PORT, Kubernetes sets one that begins with tcp://. */
  private static boolean hasPort(ErrorLine error, List<String> ports) {
    return !error.text().contains(":tcp://")
        && ports.stream()
            .anyMatch(
                port -> error.text().matches("(?s).*:" + Pattern.quote(port) + "(?![0-9]).*"));
  }

  /**
   * The variable with the port is gone, from the template or from the ConfigMap that was edited.
   */
  private static Optional<Suspect> withoutPort(
      Situation situation, Workload caller, Call call, ApiObject service, List<String> ports) {
    if (call.setting().filter(host -> host.value().equals(call.address().host())).isEmpty()
        || call.errors().stream().anyMatch(error -> hasPort(error, ports))
        || ports.contains("80")
        || situation.backends(call).stream().allMatch(one -> one.ready().isEmpty())) {
      return Optional.empty();
    }
    PodSetting host = call.setting().get();
    List<String> maps =
        PodSetting.environment(caller).stream().filter(id -> id.startsWith("ConfigMap/")).toList();
    Optional<String> map =
        ConfigEdit.of(situation, caller)
            .map(edit -> edit.source().id())
            .filter(maps::contains)
            .findFirst()
            .or(
                () ->
                    maps.stream()
                        .filter(
                            _ ->
                                maps.size() == 1
                                    && call.errors()
                                        .getLast()
                                        .text()
                                        .matches(
                                            ".*("
                                                + Pattern.quote(host.value())
                                                + ":(\\D|$)|(bad|invalid|missing) port).*"))
                        .findFirst());
    if (map.isEmpty() && Addresses.release(situation, caller, call).isEmpty()) {
      return Optional.empty();
    }
    Text summary =
        Text.of(
            "diagnosis.no-port",
            caller,
            call.address(),
            host.portName(),
            service,
            String.join(", ", ports));
    return Optional.of(
        Addresses.suspect(
            situation,
            caller,
            call,
            summary,
            map.map(
                id -> new PodSetting(host.container(), host.portName(), "", id, host.portName())),
            _ -> ports.getFirst()));
  }

  /**
   * Whether another workload is configured with this address. If so, the caller only passed on that
   * workload's error.
   */
  private static boolean isConfiguredInAnother(Situation situation, Call call) {
    return situation.calls().stream()
        .anyMatch(
            other ->
                other.setting().isPresent()
                    && other.service().equals(call.service())
                    && other.address().port() == call.address().port());
  }

  private static Suspect withItsRow(Suspect suspect, Call call) {
    call.errors().stream()
        .flatMap(error -> error.known().stream())
        .filter(row -> !row.ports().isEmpty())
        .findFirst()
        .ifPresent(suspect::known);
    return suspect;
  }
}
