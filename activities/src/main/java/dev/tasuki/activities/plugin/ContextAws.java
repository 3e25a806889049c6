package dev.tasuki.activities.plugin;

import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.AwsSession;
import dev.tasuki.activities.aws.call.ErrorCodes;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.ReviewedRow;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Calls AWS for an action in the way of the shipped handlers, within the account's limits.
 *
 * @param otherRegion empty for the target's region
 */
record ContextAws(
    DeclaredAction action, AwsCalls calls, CallGuard guard, CallMask mask, String otherRegion)
    implements Context.Aws {
  @Override
  public String region() {
    return otherRegion.isEmpty() ? guard.call().target().region() : otherRegion;
  }

  @Override
  public Context.Aws inRegion(String region) {
    return new ContextAws(action, calls, guard, mask, region);
  }

  @Override
  public Json read(String service, String operation, Map<String, ?> parameters) {
    return guard.serve(
        () -> Json.of(calls.read(guard, reading(service, operation, parameters)).fields()));
  }

  @Override
  public Json readAll(String service, String operation, Map<String, ?> parameters, int limit) {
    return guard.serve(() ->
        Json.of(calls.readAll(guard, reading(service, operation, parameters), limit).fields()));
  }

  @Override
  public Json change(String service, String operation, Map<String, ?> parameters) {
    guard.requireApplying();
    int open = guard.openRequests();
    try {
      return guard.serve(
          () -> Json.of(calls.change(guard, call(service, operation, parameters)).fields()));
    } catch (AwsError e) {
      // The error can also come from a lookup of the limits, before the fence.
      if (guard.openRequests() > open && ErrorCodes.refusal(e).isPresent()) {
        guard.rejected();
      }
      throw e;
    }
  }

  @Override
  public void check(String service, String operation, Map<String, ?> parameters) {
    var _ = guard.serve(() -> calls.rehearse(guard, call(service, operation, parameters)));
  }

  @Override
  public Context.AwsCredentials credentials() {
    List<String> iam =
        action.permissions().stream()
            .flatMap(permission ->
                permission instanceof Permission.Iam(String name)
                    ? Stream.of(name)
                    : Stream.empty())
            .toList();
    AwsSession session =
        guard.serve(() ->
            calls.session(
                guard, new AwsSession.Wanted(action.name(), otherRegion, iam, guard.applies())));
    mask.add(List.of(session.secretAccessKey(), session.sessionToken().orElse("")));
    return session;
  }

  /**
   * An account may have one identity for everything, so AWS would not refuse an unfenced change.
   */
  private AwsCall reading(String service, String operation, Map<String, ?> parameters) {
    AwsCall call = call(service, operation, parameters);
    AwsService known = AwsServices.of(service);
    ReviewedRow row = known.row(operation);
    boolean reads =
        row.refused().isPresent()
            ? known
                .operation(operation)
                .access()
                .filter(Set.of("Read", "List")::contains)
                .isPresent()
            : !row.risk().changes();
    if (!reads) {
      throw ActionFailures.broken(Text.of("plugin-code.aws-change", call));
    }
    return call;
  }

  private AwsCall call(String service, String operation, Map<String, ?> parameters) {
    if (AwsServices.find(service).flatMap(known -> known.findOperation(operation)).isEmpty()) {
      throw ActionFailures.broken(Text.of("plugin-code.aws-unknown", service, operation));
    }
    Map<String, Object> plain = new TreeMap<>();
    Json.of(parameters)
        .asMap()
        .forEach((name, value) ->
            Optional.ofNullable(value.value()).ifPresent(present -> plain.put(name, present)));
    return AwsCall.of(service, operation, plain)
        .inRegion(otherRegion)
        .within(action.timing().request());
  }
}
