package dev.tasuki.catalogue.kubernetes.fixes;

import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Looks the causes of one diagnosis up in the team's rows, and then in the {@link FixTable}.
 *
 * @param namespace the namespace that was diagnosed
 * @param asked the object that was diagnosed; empty for the whole namespace
 * @param workload the workload behind that object; empty for none
 */
public record FixLookup(List<TeamRow> teamRows, String namespace, String asked, String workload) {
  /** The offer for a cause, with the trace of its fault if that is known. */
  public Offer of(Cause cause, Optional<TraceFault.Output> trace) {
    String home = or(cause.fix().namespace(), or(cause.namespace(), namespace));
    String object = or(cause.fix().object(), cause.object());
    FixPlaceholders values =
        new FixPlaceholders(home, object, trace).of(cause).diagnosed(namespace, subject(cause));
    Reverter reverter = trace.map(Reverter::of).orElse(Reverter.of(cause.managedBy().tool()));
    // A node is not protected merely because kube-system was diagnosed.
    String ownNamespace = or(cause.fix().namespace(), cause.namespace());
    Offer shipped =
        shipped(FixTable.fix(cause), ownNamespace, reverter, values, cause.fix().title(), trace);
    for (TeamRow row : teamRows) {
      if (row.matches(cause.kind(), home)) {
        return new Offer(
            row.runbook(),
            values.fill(row.parameters()),
            Text.EMPTY,
            Text.of("offer.of-team", row.runbook()),
            object,
            true,
            shipped.shipped(),
            shipped.needsProtected(),
            false);
      }
    }
    return shipped;
  }

  /** The shipped offer for a fault that was traced without its cause. */
  public static Offer of(TraceFault.Input fault, TraceFault.Output trace) {
    Optional<TraceFault.Output> traced = Optional.of(trace);
    return shipped(
        fault.field().equals("/data")
            ? Optional.of(FixKind.RESTORE_CONFIG)
            : FixKind.ofAction(fault.action()),
        fault.namespace(),
        Reverter.of(trace),
        new FixPlaceholders(fault.namespace(), fault.object(), traced)
            .diagnosed(fault.namespace(), ""),
        Text.EMPTY,
        traced);
  }

  /** The one offer that every entry shows for these causes. */
  public static Offer first(List<Cause> causes) {
    List<Offer> offers = causes.stream().filter(Cause::related).map(Cause::offer).toList();
    return Stream.of(
            offers.stream().filter(Offer::team),
            offers.stream().filter(offer -> offer.runbook().equals(FixRow.IN_CLUSTER)),
            offers.stream())
        .flatMap(Function.identity())
        .findFirst()
        .orElseGet(Offer::none);
  }

  /** A database lock logs no error, so it shows as a symptom without a fix, or as no cause. */
  public static boolean mayBeLock(List<Cause> causes) {
    Set<CauseKind> symptoms =
        Set.of(
            CauseKind.DATABASE,
            CauseKind.SERVER,
            CauseKind.CONNECTION_LIMIT,
            CauseKind.DEPENDENCY,
            CauseKind.ERRORS,
            CauseKind.SLOW,
            CauseKind.READINESS_PROBE);
    return causes.stream()
        .filter(Cause::related)
        .allMatch(one ->
            symptoms.contains(one.kind())
                && one.offer().shipped().isEmpty()
                && !one.offer().team());
  }

  /** What the fix has to diagnose to find this cause again. A pod may be gone by then. */
  private String subject(Cause cause) {
    if (!cause.related()) {
      return "";
    }
    return asked.startsWith("Pod/") && workload.matches("(Deployment|StatefulSet|DaemonSet|Job)/.*")
        ? workload
        : asked;
  }

  private static Offer shipped(
      Optional<FixKind> fix,
      String namespace,
      Reverter reverter,
      FixPlaceholders values,
      Text proposed,
      Optional<TraceFault.Output> trace) {
    String object = values.value("cause.object");
    Text note = trace.filter(_ -> reverter != Reverter.GIT).map(it -> it.note()).orElse(Text.EMPTY);
    Optional<FixRow> found = fix.flatMap(it -> FixTable.row(it, object, reverter));
    if (found.isEmpty()) {
      return nothing(object, note, "");
    }
    FixRow row = found.get();
    boolean inGit = row.runbook().equals(FixRow.IN_GIT);
    if (row.protects(namespace, object)) {
      return nothing(
          object,
          inGit ? Text.of("offer.protected-in-git", object) : Text.of("offer.protected", object),
          row.runbook());
    }
    boolean provisional = inGit && reverter == Reverter.GIT_UNREAD;
    return new Offer(
        row.runbook(),
        values.fill(row.parameters()),
        title(row, values, proposed),
        provisional ? Text.of("offer.git-unread") : note,
        object,
        false,
        row.runbook(),
        false,
        provisional);
  }

  private static Offer nothing(String object, Text note, String withheld) {
    return new Offer(
        "", Map.of(), Text.EMPTY, note, object, false, withheld, !withheld.isEmpty(), false);
  }

  /** Only some runbooks make exactly the proposed change. The others show their own title. */
  private static Text title(FixRow row, FixPlaceholders values, Text proposed) {
    return switch (row.runbook()) {
      case FixRow.IN_CLUSTER,
          "batch-rerun",
          "network-policy-restore",
          "pod-oom-eviction-recover",
          "volume-capacity-iops-recover" ->
          proposed;
      case FixRow.IN_GIT -> Text.of("fix-title.in-git", values.value("cause.object"));
      case "image-pull-recover" -> Text.of("fix-title.pin-image", values.value("cause.object"));
      case "node-replace" -> Text.of("fix-title.replace-node", values.value("cause.name"));
      case "node-retire" -> Text.of("fix-title.retire-node", values.value("cause.name"));
      case "release-rollback" ->
          Text.of("fix-title.earlier-release", values.fill(row.parameters()).get("workload"));
      default -> Text.EMPTY;
    };
  }

  private static String or(String value, String otherwise) {
    return value.isEmpty() ? otherwise : value;
  }
}
