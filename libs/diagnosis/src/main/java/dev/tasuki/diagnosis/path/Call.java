package dev.tasuki.diagnosis.path;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.List;
import java.util.Optional;

/**
 * The requests of one workload to one address.
 *
 * @param caller absent for requests from outside
 * @param setting where the caller has the host from, if that is known
 * @param portSetting where it has the port from, if that is another variable
 * @param service absent if the address is none that was read
 * @param errors the oldest first
 */
public record Call(
    Optional<Workload> caller,
    Address address,
    Optional<PodSetting> setting,
    Optional<PodSetting> portSetting,
    Optional<ApiObject> service,
    List<ErrorLine> errors) {
  public Call {
    errors = List.copyOf(errors);
  }

  static Call fromOutside(ApiObject service) {
    return to(service, Optional.empty());
  }

  /** To any of its ports, and by no known setting. */
  static Call to(ApiObject service, Optional<Workload> caller) {
    return new Call(
        caller,
        new Address(service.name(), 0),
        Optional.empty(),
        Optional.empty(),
        Optional.of(service),
        List.of());
  }

  public boolean fails() {
    return !errors.isEmpty();
  }

  public boolean failsWith(ErrorKind kind) {
    return errors.stream().anyMatch(error -> error.kind() == kind);
  }

  /** The ports of the Service that it may use: the one that it names, or else all. */
  public List<JsonNode> ports() {
    return service.stream()
        .flatMap(one -> one.list("/spec/ports").stream())
        .filter(port -> address.port() == 0 || port.path("port").asInt() == address.port())
        .toList();
  }

  Call with(List<ErrorLine> lines) {
    return new Call(caller, address, setting, portSetting, service, lines);
  }
}
