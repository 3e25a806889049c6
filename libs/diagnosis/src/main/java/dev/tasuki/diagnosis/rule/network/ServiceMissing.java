package dev.tasuki.diagnosis.rule.network;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Services;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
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
import java.util.stream.Stream;

/**
 * The name that a workload calls is that of no Service: the Service is gone, or the name is wrong.
 */
public record ServiceMissing(Situation situation, Workload caller, Call call) {
  public static Optional<Suspect> check(Situation situation, Call call) {
    return of(situation, call).flatMap(ServiceMissing::find);
  }

  /** A variable names a Service that does not exist, and no error says so. */
  public static boolean dangles(Situation situation, Call call) {
    return !call.fails()
        && call.setting().filter(PodSetting::isVariable).isPresent()
        && of(situation, call).isPresent();
  }

  /** A Service has almost that name. */
  public static boolean looksMistyped(Situation situation, Call call) {
    return of(situation, call).flatMap(ServiceMissing::similar).isPresent();
  }

  private static Optional<ServiceMissing> of(Situation situation, Call call) {
    return call.caller()
        .map(caller -> new ServiceMissing(situation, caller, call))
        .filter(ServiceMissing::namesNoService);
  }

  private boolean namesNoService() {
    Cluster cluster = situation.cluster();
    boolean inside =
        call.address().surelyInCluster()
            || (call.address().maybeInCluster()
                && cluster.find("Namespace", "", namespace()).isPresent());
    return call.service().isEmpty() && inside && cluster.lacks("Service", namespace(), name());
  }

  private Optional<Suspect> find() {
    return orphan()
        .flatMap(_ -> FullQuota.forService(situation, namespace(), name()))
        .map(quota -> quota.because(summary()))
        .or(() -> isMissed() ? Optional.of(suspect()) : Optional.empty());
  }

  /**
   * Many runtimes do not say which name they could not resolve, and a loop that waits for one may
   * say nothing.
   */
  private boolean isMissed() {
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
            && (similar().isPresent() || orphan().isPresent());
    return waits || unresolved || harmed;
  }

  private Suspect suspect() {
    Suspect missing =
        new Suspect(CauseKind.SERVICE_MISSING, namespace(), "Service/" + name(), summary());
    Optional<Workload> orphan = orphan();
    if (orphan.isPresent()) {
      String selector = ApiFields.pairs(SelectsNoPod.selector(orphan.get()));
      Object ports = port() > 0 ? port() : Services.ports(orphan.get());
      return missing
          .because(Text.of("diagnosis.orphan", orphan.get()))
          .advise(Text.of("diagnosis.expose", selector, ports));
    }
    Optional<String> meant = similar().or(this::withItsPort);
    Text guess = meant.map(name -> Text.of("diagnosis.service-meant", name)).orElse(Text.EMPTY);
    Optional<ConfigEdit> edit =
        ConfigEdit.of(situation, caller)
            .filter(one -> situation.recent(one.at()) && mayHoldTheAddress(one))
            .findFirst();
    AddressOrigin origin = new AddressOrigin(situation, caller, call);
    if (edit.isPresent() && call.setting().isEmpty() && !origin.wasReleased()) {
      return new Suspect(CauseKind.WRONG_ADDRESS, edit.get().source(), summary())
          .reason("host")
          .in(caller)
          .because(edit.get().text())
          .because(guess)
          .advise(Text.of("diagnosis.address-in", edit.get().source(), caller));
    }
    if (edit.isPresent() || origin.wasReleased() || similar().isPresent()) {
      return origin
          .suspect(summary(), call.setting(), value -> value.replace(name(), meant.orElse(name())))
          .reason("host")
          .because(guess);
    }
    call.setting().ifPresent(one -> missing.because(Text.of("diagnosis.origin", one.text())));
    return missing.advise(Text.of("diagnosis.no-service-advice"));
  }

  /** The values of a Secret are not read. */
  private boolean mayHoldTheAddress(ConfigEdit edit) {
    return call.setting().isPresent()
        ? call.setting().get().source().equals(edit.source().id())
        : edit.source().is("Secret") && edit.stale().isEmpty();
  }

  private Text summary() {
    return Text.of("diagnosis.no-service", caller, call.address(), name(), namespace());
  }

  private String namespace() {
    return call.address().namespace(caller.namespace());
  }

  private String name() {
    return call.address().service();
  }

  private int port() {
    return call.address().port();
  }

  /** The workload that has the name of the Service. */
  private Optional<Workload> orphan() {
    return situation.workloads().stream()
        .filter(one -> one.namespace().equals(namespace()))
        .filter(one ->
            name().equals(one.resource().name())
                || name().equals(one.resource().text("/spec/serviceName")))
        .findFirst();
  }

  /**
   * A Service whose name differs by a slip or a suffix, and that the caller does not know by its
   * right name.
   */
  private Optional<String> similar() {
    List<ApiObject> called =
        situation.calls(caller).stream().flatMap(one -> one.service().stream()).toList();
    List<String> others =
        services()
            .filter(service -> !called.contains(service))
            .filter(service -> port() == 0 || Services.offers(service, List.of(port())))
            .map(ApiObject::name)
            .toList();
    return NearestName.of(name(), others)
        .or(() -> others.stream().filter(name()::contains).findFirst());
  }

  private Optional<String> withItsPort() {
    return services()
        .filter(service -> port() > 1024 && Services.offers(service, List.of(port())))
        .map(ApiObject::name)
        .findFirst();
  }

  private Stream<ApiObject> services() {
    return situation.cluster().all("Service", namespace());
  }
}
