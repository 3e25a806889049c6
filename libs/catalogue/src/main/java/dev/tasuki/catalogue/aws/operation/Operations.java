package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.VariantSource;
import dev.tasuki.catalogue.Variants;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;

/** The operations of all services as variants of {@code aws.call}, each made when it is named. */
public final class Operations implements VariantSource {
  /**
   * How long AWS surely remembers a client token. Most services do not say; EC2, which does, says a
   * day.
   */
  public static final Duration TOKEN = Duration.ofMinutes(30);

  private static final String SERVICE = "service";
  private static final String OPERATION = "operation";

  private final Map<String, Variant> made = new ConcurrentHashMap<>();

  private Operations() {}

  public static Variants variants() {
    return new Variants(List.of(SERVICE, OPERATION), new Operations(), Optional.empty());
  }

  /** Only those that the reviewed table names and does not refuse. It reads every service. */
  @Override
  public List<Variant> listed() {
    return AwsServices.names().stream()
        .map(AwsServices::of)
        .flatMap(service ->
            service.reviewedNames().stream()
                .filter(name -> service.row(name).refused().isEmpty())
                .map(name -> variant(service, name)))
        .toList();
  }

  @Override
  public List<String> values(String input, SortedMap<String, String> beside) {
    if (input.equals(SERVICE)) {
      return AwsServices.names();
    }
    return beside.containsKey(SERVICE) ? service(beside).operationNames() : List.of();
  }

  @Override
  public Optional<String> lookUp(SortedMap<String, String> beside) {
    String command = "tasuki operations " + beside.getOrDefault(SERVICE, "");
    return Optional.of("\"%s\" lists all that are known".formatted(command.strip()));
  }

  @Override
  public Optional<String> refusal(SortedMap<String, String> chosen) {
    return service(chosen).row(chosen.getOrDefault(OPERATION, "")).refused();
  }

  @Override
  public Variant variant(SortedMap<String, String> chosen) {
    return variant(service(chosen), chosen.getOrDefault(OPERATION, ""));
  }

  private Variant variant(AwsService service, String name) {
    return made.computeIfAbsent(
        service.name() + " " + name,
        _ -> judged(call(service, service.operation(name)), service.row(name)));
  }

  private static AwsService service(SortedMap<String, String> chosen) {
    return AwsServices.of(chosen.getOrDefault(SERVICE, ""));
  }

  private static Variant call(AwsService service, AwsOperation operation) {
    return Variant.when(SERVICE, service.name())
        .and(OPERATION, operation.name())
        .typed(OperationTypes.params(service, operation), OperationTypes.answer(service, operation))
        .allowing(
            Map.of("waiter", operation.waiters().stream().map(AwsOperation.Waiter::name).toList()))
        .permissions(permissions(service, operation.name()))
        .manual(
            "aws %s %s --cli-input-json PARAMS --region ${input.region}"
                .formatted(service.metadata().command(), operation.command()));
  }

  /**
   * Returns the permissions for the operation, followed by those to read its facts, its current
   * values and its probe.
   */
  private static Permission[] permissions(AwsService service, String operation) {
    List<String> called = new ArrayList<>(List.of(operation));
    service.row(operation).facts().ifPresent(facts -> called.add(facts.read().operation()));
    PresentRead.of(service, operation).ifPresent(read -> called.add(read.operation()));
    service.row(operation).probe().ifPresent(probe -> called.add(probe.read().operation()));
    return called.stream()
        .flatMap(name -> service.operation(name).iam().stream())
        .map(action -> new Permission.Iam(action.action()))
        .distinct()
        .toArray(Permission[]::new);
  }

  private static Variant judged(Variant call, ReviewedRow row) {
    if (!row.risk().changes()) {
      return call.onlyReads();
    }
    Timing timing = Timing.ofChange(TargetKind.ACCOUNT);
    List<String> facts = new ArrayList<>(List.of("account"));
    row.facts().ifPresent(read -> facts.addAll(read.values().keySet()));
    return row.summary()
        .map(call::summary)
        .orElse(call)
        .risk(row.risk())
        .repeat(row.repeat())
        .timing(row.repeat() == Repeat.TOKEN ? timing.remembering(TOKEN) : timing)
        .inverse(row.inverse())
        .approvalRestsOn(facts.toArray(String[]::new));
  }
}
