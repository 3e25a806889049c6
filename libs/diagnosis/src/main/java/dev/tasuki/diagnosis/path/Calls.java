package dev.tasuki.diagnosis.path;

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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what a workload calls, in its configuration and in its log. */
record Calls(Cluster cluster, Services services, Workload caller, Map<String, Instant> recoveries) {
  private static final int HOPS = 2;
  private static final int FIRST_CLIENT_PORT = 32_768;
  private static final Pattern CONNECTS =
      Pattern.compile("(?i)dial tcp|connect(?:ing)? to|refused");

  /** Libraries point at their own documentation. */
  private static final Pattern HELP_LINK =
      Pattern.compile(
          "(?i)\\b(?:see|visit|refer to|look at|information|details|documentation|background)\\b.{0,160}?https?://\\S+|https?://(?:docs\\.|[-\\w]+\\.(?:github|readthedocs)\\.io)\\S*");

  /** kube-proxy takes a moment to see a change. */
  private static final Duration SETTLING = Duration.ofSeconds(5);

  /** The calls, and the errors that name no address. */
  record Found(List<Call> calls, List<ErrorLine> otherErrors) {}

  Found find(List<ErrorLine> errors) {
    List<Call> calls = new ArrayList<>(new ConfiguredCalls(cluster, services, caller).find());
    for (LoggedCalls.Mention mention : new LoggedCalls(cluster, services, caller).find()) {
      Call call = callTo(mention.address(), calls);
      if (mention.waiting().isPresent()) {
        add(call, mention.waiting().get(), calls);
      } else {
        addUnlessBackwards(call, calls);
      }
    }
    List<ErrorLine> others = new ArrayList<>();
    for (ErrorLine error : errors) {
      boolean ofAccessLog = error.event().answers().isPresent();
      Optional<Call> named =
          ofAccessLog
              ? upstreamOf(error, calls)
              : named(error, calls)
                  .or(() -> toItsSoftware(error, calls))
                  .or(() -> byItsSettings(error, calls));
      if (named.isPresent() && !stale(error, named.get())) {
        add(named.get(), error, calls);
      } else if (named.isEmpty() && !ofAccessLog) {
        others.add(error);
        names().in(error.text()).forEach(name -> addUnlessBackwards(callTo(name, calls), calls));
      }
    }
    return new Found(calls, others);
  }

  private NamedServices names() {
    return new NamedServices(services, caller);
  }

  private static void add(Call call, ErrorLine error, List<Call> calls) {
    calls.remove(call);
    calls.add(call.with(Stream.concat(call.errors().stream(), Stream.of(error)).toList()));
  }

  private void addUnlessBackwards(Call call, List<Call> calls) {
    if (!calls.contains(call) && !isBackwards(call)) {
      calls.add(call);
    }
  }

  /** A server also logs the names of those that are configured to call it. */
  private boolean isBackwards(Call call) {
    return call.service().stream()
        .flatMap(service -> services.backends(service).stream())
        .flatMap(services::calledBy)
        .anyMatch(service -> services.backends(service).contains(caller));
  }

  /**
   * A connection that fails without an address is put down to the setting that cannot work: one
   * with a port that its Service lacks, or with the pod itself as the server.
   */
  private Optional<Call> byItsSettings(ErrorLine error, List<Call> known) {
    boolean dies = error.pod().worst().end().isPresent() || !error.pod().ready();
    if (!error.kind().unanswered()
        || error.kind() == ErrorKind.NAME
        || (!dies && error.event().count() < ErrorLine.TELLING)) {
      return Optional.empty();
    }
    return Stream.concat(
            known.stream().filter(Calls::lacksItsPort),
            known.stream().filter(call -> dies && hasNoServer(call)))
        .findFirst();
  }

  private static boolean lacksItsPort(Call call) {
    return call.setting().isPresent()
        && call.ports().isEmpty()
        && call.service().stream()
            .anyMatch(
                one -> !one.list("/spec/ports").isEmpty() && !one.at("/spec/selector").isEmpty());
  }

  private boolean hasNoServer(Call call) {
    int port = call.address().port();
    return call.address().isLocal()
        && call.setting().filter(PodSetting::isVariable).isPresent()
        && caller.containers().size() == 1
        && !Services.ports(caller).contains(port)
        && services
            .onlyServer(caller.namespace(), List.of(port))
            .filter(service -> !services.backends(service).contains(caller))
            .isPresent();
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
    return services.callTo(ports, caller, known);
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
            .filter(call -> !isToItself(call) && !isOfAClient(call, error))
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
    return known.stream()
        .filter(call -> call.setting().isPresent() && words.contains(call.address().host()))
        .findFirst()
        .or(() -> byABareName(error, known));
  }

  /** Services are named after their subjects, so the word counts only in an error about a call. */
  private Optional<Call> byABareName(ErrorLine error, List<Call> known) {
    if (!error.kind().unanswered() && error.kind() != ErrorKind.ANSWER) {
      return Optional.empty();
    }
    return names().in(error.text()).stream()
        .map(name -> callTo(name, known))
        .filter(call -> !isBackwards(call))
        .findFirst();
  }

  private Call callTo(Address address, List<Call> known) {
    return known.stream()
        .filter(call -> same(call, address))
        .findFirst()
        .orElseGet(() -> new ConfiguredCalls(cluster, services, caller).call(address));
  }

  /** A server names its clients without a port, or with one that the kernel has chosen. */
  private boolean isOfAClient(Call call, ErrorLine error) {
    Address address = call.address();
    boolean unknown = call.setting().isEmpty() && call.service().isEmpty() && address.isIp();
    boolean turnedAway =
        address.port() == 0 && !error.kind().unanswered() && !services.of(caller).isEmpty();
    return unknown
        && (address.port() >= FIRST_CLIENT_PORT || turnedAway)
        && !CONNECTS.matcher(error.text()).find();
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
        call.address().host().equals(services.qualified(address, caller).host())
            || (call.address().isLocal() && address.isLocal())
            || (call.service().isPresent() && call.service().equals(services.at(address, caller)));
    return host && (address.port() == 0 || address.port() == call.address().port());
  }

  /**
   * Whether the Service, or a Service behind it, was edited or got its first Ready pod after the
   * error.
   */
  private boolean stale(ErrorLine error, Call call) {
    if (!error.pod().ready() || call.service().isEmpty()) {
      return false;
    }
    ApiObject service = call.service().get();
    String key = service.key() + error.kind();
    Instant recovered =
        recoveries.computeIfAbsent(key, _ -> recovered(service, error.kind(), HOPS));
    return error.at().isBefore(recovered);
  }

  private Instant recovered(ApiObject service, ErrorKind kind, int hops) {
    List<Workload> backends = services.backends(service);
    Instant serving =
        backends.stream()
            .flatMap(one -> one.ready().stream())
            .map(Pod::readySince)
            // Each member that is replaced drops its connections.
            .min(kind.unanswered() ? Comparator.reverseOrder() : Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    Stream<Instant> behind =
        backends.stream()
            .filter(_ -> hops > 0 && kind == ErrorKind.ANSWER)
            .flatMap(services::calledBy)
            .map(next -> recovered(next, kind, hops - 1));
    return ApiFields.latest(
        Stream.concat(
            Stream.of(service.written(), kind.unanswered() ? serving.plus(SETTLING) : serving),
            behind));
  }
}
