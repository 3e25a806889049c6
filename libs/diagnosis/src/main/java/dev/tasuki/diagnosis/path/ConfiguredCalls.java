package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what a workload calls by its variables, its command line and its files. */
record ConfiguredCalls(Cluster cluster, Services services, Workload caller) {
  private static final Pattern NAMES_HOST =
      Pattern.compile(
          "(?i).*(HOST(NAME)?|ADDR(ESS)?|SERVER|ENDPOINT|UPSTREAM|BACKEND|BROKER|URL|URI)S?");
  private static final Pattern NAMES_ITSELF =
      Pattern.compile("(?i).*(LISTEN|BIND|ADVERTISE|NO_PROXY).*");
  private static final Pattern BARE_HOST =
      Pattern.compile("[a-z][-a-z0-9.]{0,252}|127\\.0\\.0\\.1");
  private static final Pattern HOST_OPTION =
      Pattern.compile(
          "(?<!\\S)(?:-[hHs]|--?[-\\w.]{0,40}(?:host(?:name)?|server|addr(?:ess)?|broker))[ =][\"']?([a-z][-a-z0-9.]{0,252})(?![-:\\w.])");

  List<Call> find() {
    Map<Address, Call> calls = new LinkedHashMap<>();
    List<PodSetting> variables = PodSetting.variables(cluster, caller);
    for (PodSetting setting : variables) {
      if (!NAMES_ITSELF.matcher(setting.name()).matches()) {
        Stream.concat(ofHost(setting, variables).stream(), ofAddresses(setting))
            .forEach(call -> calls.putIfAbsent(call.address(), call));
      }
    }
    for (PodSetting text : PodSetting.texts(cluster, caller)) {
      ofAddresses(text).forEach(call -> calls.putIfAbsent(call.address(), call));
      ofOptions(text)
          .filter(call ->
              calls.values().stream().noneMatch(known -> known.service().equals(call.service())))
          .forEach(call -> calls.put(call.address(), call));
    }
    for (Call call : List.copyOf(calls.values())) {
      for (Routes.Destination onward :
          call.service().map(service -> Routes.from(cluster, service)).orElse(List.of())) {
        Address address =
            new Address(onward.service() + "." + onward.namespace() + ".svc", onward.port());
        calls.putIfAbsent(address, call(address));
      }
    }
    return List.copyOf(calls.values());
  }

  /** The port of such a host is in another variable, such as DB_PORT or PGPORT. */
  private Optional<Call> ofHost(PodSetting setting, List<PodSetting> variables) {
    if (!NAMES_HOST.matcher(setting.name()).matches()
        || !BARE_HOST.matcher(setting.value()).matches()) {
      return Optional.empty();
    }
    String wanted = setting.portName().replace("_", "");
    Optional<PodSetting> port =
        variables.stream()
            .filter(one -> one.container().equals(setting.container()) && !wanted.equals("PORT"))
            .filter(
                one -> one.name().replace("_NUMBER", "").replace("_", "").equalsIgnoreCase(wanted))
            .findFirst();
    Address address =
        new Address(
            setting.value(), port.map(one -> (int) ApiFields.quantity(one.value())).orElse(0));
    return Optional.of(call(address, Optional.of(setting), port));
  }

  private Stream<Call> ofAddresses(PodSetting setting) {
    return Address.in(setting.value()).stream()
        .map(address -> call(address, Optional.of(setting), Optional.empty()));
  }

  private Stream<Call> ofOptions(PodSetting text) {
    return HOST_OPTION
        .matcher(text.value())
        .results()
        .map(option -> new Address(option.group(1), 0))
        .filter(new NamedServices(services, caller)::isOfAnother)
        .map(address -> call(address, Optional.of(text), Optional.empty()));
  }

  Call call(Address address) {
    return call(address, Optional.empty(), Optional.empty());
  }

  private Call call(Address address, Optional<PodSetting> setting, Optional<PodSetting> port) {
    return new Call(
        Optional.of(caller),
        services.qualified(address, caller),
        setting,
        port,
        services.at(address, caller),
        List.of());
  }
}
