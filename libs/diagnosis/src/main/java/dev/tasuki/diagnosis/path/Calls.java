package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what a workload calls, in its configuration and in its error lines. */
record Calls(Cluster cluster, Services services, Workload caller, Map<String, Instant> recoveries) {
  private static final int HOPS = 2;
  private static final Pattern NAMES_HOST =
      Pattern.compile(
          "(?i).*(HOST(NAME)?|ADDR(ESS)?|SERVER|ENDPOINT|UPSTREAM|BACKEND|BROKER|URL|URI)S?");
  private static final Pattern NAMES_ITSELF =
      Pattern.compile("(?i).*(LISTEN|BIND|ADVERTISE|NO_PROXY).*");
  private static final Pattern BARE_HOST = Pattern.compile("[a-z][-a-z0-9.]{0,252}");

  /** Libraries point at their own documentation. */
  private static final Pattern HELP_LINK =
      Pattern.compile(
          "(?i)\\b(?:see|visit|refer to|look at|information|details|documentation|background)\\b.{0,160}?https?://\\S+|https?://(?:docs\\.|[-\\w]+\\.(?:github|readthedocs)\\.io)\\S*");

  /** kube-proxy takes a moment to see a change. */
  private static final Duration SETTLING = Duration.ofSeconds(5);

  /** The calls, and the errors that name no address. */
  record Found(List<Call> calls, List<ErrorLine> otherErrors) {}

  Found find(List<ErrorLine> errors) {
    List<Call> calls = configured();
    List<ErrorLine> others = new ArrayList<>();
    for (ErrorLine error : errors) {
      boolean ofAccessLog = error.event().answers().isPresent();
      Optional<Call> named =
          ofAccessLog
              ? upstreamOf(error, calls)
              : named(error, calls).or(() -> toItsSoftware(error, calls));
      if (named.isPresent() && !stale(error, named.get())) {
        calls.remove(named.get());
        calls.add(
            named
                .get()
                .with(Stream.concat(named.get().errors().stream(), Stream.of(error)).toList()));
      } else if (named.isEmpty() && !ofAccessLog) {
        others.add(error);
      }
    }
    return new Found(calls, others);
  }

  /** An access log also names the client and its referrer, so only a Service counts. */
  private Optional<Call> upstreamOf(ErrorLine error, List<Call> known) {
    return named(error, known).filter(call -> call.service().isPresent());
  }

  /**
   * A database error without an address is attributed to the database that the caller uses, or else
   * to the only such database.
   */
  private Optional<Call> toItsSoftware(ErrorLine error, List<Call> known) {
    List<Integer> ports = error.known().map(KnownError::ports).orElse(List.of());
    if (ports.isEmpty() || error.isOfOwnServer(caller)) {
      return Optional.empty();
    }
    for (Call call : known) {
      if (ports.contains(call.address().port())
          || call.service().filter(service -> Services.offers(service, ports)).isPresent()) {
        return Optional.of(call);
      }
    }
    return services
        .onlyServer(caller.namespace(), ports)
        .map(
            service ->
                new Call(
                    Optional.of(caller),
                    new Address(service.name(), 0),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(service),
                    List.of()));
  }

  private List<Call> configured() {
    Map<Address, Call> calls = new LinkedHashMap<>();
    List<PodSetting> variables = PodSetting.variables(cluster, caller);
    for (PodSetting setting : variables) {
      if (NAMES_ITSELF.matcher(setting.name()).matches()) {
        continue;
      }
      if (NAMES_HOST.matcher(setting.name()).matches()
          && BARE_HOST.matcher(setting.value()).matches()) {
        Optional<PodSetting> port =
            variables.stream()
                .filter(
                    one ->
                        one.container().equals(setting.container())
                            && one.name().equalsIgnoreCase(setting.portName()))
                .findFirst();
        Address address =
            new Address(
                setting.value(), port.map(one -> (int) ApiFields.quantity(one.value())).orElse(0));
        calls.putIfAbsent(address, call(address, Optional.of(setting), port));
      }
      Address.in(setting.value())
          .forEach(
              address ->
                  calls.putIfAbsent(
                      address, call(address, Optional.of(setting), Optional.empty())));
    }
    for (PodSetting text : PodSetting.texts(cluster, caller)) {
      Address.in(text.value())
          .forEach(
              address ->
                  calls.putIfAbsent(address, call(address, Optional.of(text), Optional.empty())));
    }
    for (Call call : List.copyOf(calls.values())) {
      for (Routes.Destination onward :
          call.service().map(service -> Routes.from(cluster, service)).orElse(List.of())) {
        Address address =
            new Address(onward.service() + "." + onward.namespace() + ".svc", onward.port());
        calls.putIfAbsent(address, call(address, Optional.empty(), Optional.empty()));
      }
    }
    return new ArrayList<>(calls.values());
  }

  private Call call(Address address, Optional<PodSetting> setting, Optional<PodSetting> port) {
    return new Call(
        Optional.of(caller), address, setting, port, services.at(address, caller), List.of());
  }

  /** The call that an error line is about. */
  private Optional<Call> named(ErrorLine error, List<Call> known) {
    // A server's errors name its clients.
    if (error.isOfOwnServer(caller) && !error.kind().unanswered()) {
      return Optional.empty();
    }
    List<Call> candidates =
        Address.in(HELP_LINK.matcher(error.text()).replaceAll("")).stream()
            .filter(address -> address.port() != 53)
            .map(address -> callTo(address, known))
            .filter(call -> !isToItself(call))
            .toList();
    Optional<Call> certain =
        candidates.stream()
            .filter(call -> call.setting().isPresent() || call.service().isPresent())
            .min(Comparator.comparing(call -> call.setting().isEmpty()));
    if (certain.isPresent()) {
      return certain;
    }
    if (!candidates.isEmpty() && error.kind() != ErrorKind.OTHER) {
      return Optional.of(candidates.getFirst());
    }
    List<String> words = List.of(error.text().toLowerCase(Locale.ROOT).split("[^-a-z0-9./]+", -1));
    return known.stream().filter(call -> words.contains(call.address().host())).findFirst();
  }

  private Call callTo(Address address, List<Call> known) {
    return known.stream()
        .filter(call -> same(call, address))
        .findFirst()
        .orElseGet(() -> call(address, Optional.empty(), Optional.empty()));
  }

  /** A program names its own address in its errors too. */
  private boolean isToItself(Call call) {
    boolean ownPod =
        caller.live().stream()
            .anyMatch(pod -> pod.resource().text("/status/podIP").equals(call.address().host()));
    return call.setting().isEmpty()
        && (ownPod
            || call.service()
                .filter(service -> services.backends(service).equals(List.of(caller)))
                .isPresent());
  }

  private boolean same(Call call, Address address) {
    boolean host =
        call.address().host().equals(address.host())
            || (call.address().isLocal() && address.isLocal())
            || (call.service().isPresent() && call.service().equals(services.at(address, caller)));
    return host && (address.port() == 0 || address.port() == call.address().port());
  }

  /**
   * Whether the Service, or a Service behind it, was edited or got its first Ready pod after the
   * error.
   */
  private boolean stale(ErrorLine error, Call call) {
    return error.pod().ready()
        && call.service()
            .filter(
                service ->
                    error
                        .at()
                        .isBefore(
                            recoveries.computeIfAbsent(
                                service.key() + error.kind(),
                                _ -> recovered(service, error.kind(), HOPS))))
            .isPresent();
  }

  private Instant recovered(ApiObject service, ErrorKind kind, int hops) {
    List<Workload> backends = services.backends(service);
    Instant serving =
        backends.stream()
            .flatMap(one -> one.ready().stream())
            .map(Pod::readySince)
            .min(Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    Stream<Instant> behind =
        backends.stream()
            .filter(_ -> hops > 0 && kind == ErrorKind.ANSWER)
            .flatMap(one -> new Calls(cluster, services, one, recoveries).configured().stream())
            .flatMap(call -> call.service().stream())
            .map(next -> recovered(next, kind, hops - 1));
    return ApiFields.latest(
        Stream.concat(
            Stream.of(
                Writes.written(service), kind.unanswered() ? serving.plus(SETTLING) : serving),
            behind));
  }
}
