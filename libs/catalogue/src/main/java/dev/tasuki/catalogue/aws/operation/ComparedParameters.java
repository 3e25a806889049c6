package dev.tasuki.catalogue.aws.operation;

import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.aws.operation.ReviewedRow.RowRead;
import dev.tasuki.values.json.Json;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The parameters of a call whose present values show whether it would overwrite an edit. */
public final class ComparedParameters {
  /** They say how a change is made, and set no value. */
  private static final Set<String> OPTIONS =
      Set.of("applyImmediately", "forceNewDeployment", "honorCooldown");

  private ComparedParameters() {}

  /**
   * Absent if the call may set a value that neither its {@link PresentRead} nor a fact shows. Empty
   * for an operation that is another's undo in the reviewed table, since it replaces no value.
   */
  public static Optional<List<String>> of(
      AwsService service, String operation, Collection<String> given) {
    Optional<RowRead> read = PresentRead.of(service, operation);
    if (read.isEmpty()) {
      return isUndo(service, operation) ? Optional.of(List.of()) : Optional.empty();
    }
    AwsShape answer = service.shape(service.operation(read.get().operation()).output());
    List<String> set =
        given.stream().filter(name -> !OPTIONS.contains(name) && !names(read.get(), name)).toList();
    List<String> shown = set.stream().filter(name -> has(service, answer, name)).toList();
    return set.stream().allMatch(name -> shown.contains(name) || isFact(service, operation, name))
        ? Optional.of(shown)
        : Optional.empty();
  }

  private static boolean isUndo(AwsService service, String operation) {
    return service.reviewedNames().stream()
        .anyMatch(name ->
            service.row(name).inverse() instanceof Inverse.ByAction undo
                && operation.equals(undo.constants().get("operation")));
  }

  /** Whether the parameter only says which resource is meant. */
  private static boolean names(RowRead read, String name) {
    return Json.write(read.with()).replace("?", "").contains("params." + name + "}");
  }

  /** Looks in the response, and in the resources directly inside it. */
  private static boolean has(AwsService service, AwsShape answer, String name) {
    return shows(answer, name)
        || answer.members().stream()
            .map(member -> service.shape(member.shape()))
            .map(it -> it.type() == AwsShape.Type.LIST ? service.shape(it.element().shape()) : it)
            .anyMatch(it -> shows(it, name));
  }

  private static boolean shows(AwsShape shape, String name) {
    return shape.member(name).filter(member -> !member.secret()).isPresent();
  }

  private static boolean isFact(AwsService service, String operation, String name) {
    return service.row(operation).facts().stream()
        .anyMatch(facts -> facts.after().containsValue("params." + name));
  }
}
