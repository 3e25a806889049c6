package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.node.IntNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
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
public record WrongPort(Situation situation, Workload caller, Call call) {
  public static Optional<Suspect> check(Situation situation, Call call) {
    // A caller that logs nothing may still be why the requests of others fail.
    boolean felt =
        call.fails()
            || (situation.traffic().fails()
                && call.setting().filter(PodSetting::isVariable).isPresent()
                && call.address().port() > 0);
    if (!felt || call.failsWith(ErrorKind.ANSWER) || call.caller().isEmpty()) {
      return Optional.empty();
    }
    WrongPort rule = new WrongPort(situation, call.caller().get(), call);
    if (call.address().isLocal()) {
      return rule.callsItself();
    }
    // A Service of the type ExternalName is only a name in DNS, whatever ports it lists.
    return call.service()
        .filter(one -> !one.list("/spec/ports").isEmpty())
        .filter(one -> !one.text("/spec/type").equals("ExternalName"))
        .flatMap(rule::ofService)
        .map(suspect -> rule.withItsRow(suspect.reason("port")));
  }

  private AddressOrigin origin() {
    return new AddressOrigin(situation, caller, call);
  }

  private Optional<Suspect> callsItself() {
    boolean hasSidecar =
        caller.live().stream()
            .map(pod -> pod.containers().stream().filter(one -> !one.init() || one.sidecar()))
            .anyMatch(running -> running.count() > 1);
    boolean mayListen = hasSidecar || Services.ports(caller).contains(call.address().port());
    if (!call.failsWith(ErrorKind.REFUSED) || (mayListen && !origin().wasReleased())) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.calls-itself", caller, call.address());
    return Optional.of(origin().suspect(summary, call.setting(), value -> value).reason("host"));
  }

  private Optional<Suspect> ofService(ApiObject service) {
    List<String> ports = service.at("/spec/ports").findValuesAsText("port");
    int port = call.address().port();
    if (port == 0) {
      return withoutPort(service, ports);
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
      if (isConfiguredInAnother()) {
        return Optional.empty();
      }
    }
    Text edited = Phrases.edited(situation, service, "spec.ports");
    if (!edited.isEmpty() && ports.size() == 1 && !origin().wasReleased()) {
      return Optional.of(
          new Suspect(CauseKind.WRONG_ADDRESS, service, summary)
              .because(edited)
              .fix(ProposedFix.restore(service, "/spec/ports/0/port", IntNode.valueOf(port))));
    }
    Optional<PodSetting> wrong = call.portSetting().or(call::setting);
    return Optional.of(
        origin()
            .suspect(
                summary, wrong, value -> value.replace(String.valueOf(port), ports.getFirst())));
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
  private Optional<Suspect> withoutPort(ApiObject service, List<String> ports) {
    if (call.setting().filter(host -> host.value().equals(call.address().host())).isEmpty()
        || call.errors().stream().anyMatch(error -> hasPort(error, ports))
        || ports.contains("80")
        || situation.backends(call).stream().allMatch(one -> one.ready().isEmpty())) {
      return Optional.empty();
    }
    PodSetting host = call.setting().get();
    Optional<String> map = mapThatLacksThePort(host);
    if (map.isEmpty() && !origin().wasReleased()) {
      return Optional.empty();
    }
    if (map.isEmpty() && call.errors().stream().anyMatch(one -> one.isFaultOf(AtFault.SERVER))) {
      Text moved = Text.of("diagnosis.began-with-release", caller, caller);
      return Optional.of(origin().suspect(moved, call.setting(), value -> value));
    }
    String name = host.portName();
    Text summary =
        Text.of(
            "diagnosis.no-port", caller, call.address(), name, service, String.join(", ", ports));
    Optional<PodSetting> lost = map.map(id -> new PodSetting(host.container(), name, "", id, name));
    return Optional.of(origin().suspect(summary, lost, _ -> ports.getFirst()));
  }

  /** The one that was edited, or the only one if the error shows that the port is missing. */
  private Optional<String> mapThatLacksThePort(PodSetting host) {
    List<String> maps =
        PodSetting.environment(caller).stream().filter(id -> id.startsWith("ConfigMap/")).toList();
    String noPort = ".*(" + Pattern.quote(host.value()) + ":(\\D|$)|(bad|invalid|missing) port).*";
    boolean shows = call.errors().getLast().text().matches(noPort);
    return ConfigEdit.of(situation, caller)
        .map(edit -> edit.source().id())
        .filter(maps::contains)
        .findFirst()
        .or(() -> shows && maps.size() == 1 ? Optional.of(maps.getFirst()) : Optional.empty());
  }

  /**
   * Whether another workload is configured with this address. If so, the caller only passed on that
   * workload's error.
   */
  private boolean isConfiguredInAnother() {
    return situation.calls().stream()
        .anyMatch(other ->
            other.setting().isPresent()
                && other.service().equals(call.service())
                && other.address().port() == call.address().port());
  }

  private Suspect withItsRow(Suspect suspect) {
    call.errors().stream()
        .flatMap(error -> error.known().stream())
        .filter(row -> !row.ports().isEmpty())
        .findFirst()
        .ifPresent(suspect::known);
    return suspect;
  }
}
