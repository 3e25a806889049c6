package dev.tasuki.diagnosis.rule.node;

import static dev.tasuki.diagnosis.change.TemplateFields.NODE_SELECTION;
import static dev.tasuki.diagnosis.change.TemplateFields.TOLERATIONS;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkedWithout;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The nodes that the pod may use have a taint that it does not tolerate. */
public final class NodesTainted implements SchedulingRule {
  private static final Duration JOINING = Duration.ofMinutes(10);

  @Override
  public Optional<Suspect> check(Unplaced pod) {
    Failure failure = pod.failure();
    List<ApiObject> open =
        pod.candidates().stream().filter(node -> !NodeUse.isCordoned(node)).toList();
    List<ApiObject> nodes = open.isEmpty() ? pod.candidates() : open;
    // Most clusters have some tainted nodes by design. They are the cause only if no other is left.
    if (pod.message().isEmpty()
        || nodes.isEmpty()
        || nodes.stream().anyMatch(node -> pod.taints(node).isEmpty())) {
      return Optional.empty();
    }
    ApiObject node =
        Collections.max(
            nodes,
            Comparator.comparing((ApiObject one) ->
                    pod.taints(one).stream()
                        .noneMatch(taint -> taint.startsWith("node-role.kubernetes.io/")))
                .thenComparing(
                    one -> Writes.edit(one, "spec.taints").map(Change::at).orElse(Instant.EPOCH)));
    return NodeDown.of(failure, node)
        .or(() ->
            Evicted.pressure(failure.situation(), node)
                .map(pressure -> failure.suspect(pressure).because(pod.scheduler())))
        .or(() -> Optional.of(suspect(pod, node, nodes)));
  }

  private static Suspect suspect(Unplaced pod, ApiObject node, List<ApiObject> tainted) {
    Failure failure = pod.failure();
    String taint = pod.taints(node).getFirst();
    List<ApiObject> alike =
        tainted.stream().filter(one -> pod.taints(one).contains(taint)).toList();
    Text edited = Phrases.edited(failure.situation(), node, "spec.taints");
    Text summary = Text.of("diagnosis.tainted", failure.workload(), taint, Phrases.some(alike));
    Suspect suspect =
        failure
            .suspect(new Suspect(CauseKind.NODE_TAINTED, node, summary))
            .because(edited)
            .because(pod.scheduler())
            .advise(
                NodeUse.isTaintedOnPurpose(node, taint)
                    ? Text.of("diagnosis.taint-intended")
                    : tolerate(failure.workload(), taint));
    List<ApiObject> freed =
        alike.stream().filter(one -> wouldAdmitWithout(pod, one, taint)).toList();
    if (!freed.isEmpty()) {
      return failure.orRelease(suspect.fix(ProposedFix.removeTaint(freed, taint)), TOLERATIONS);
    }
    return pod.orRelease(
        suspect, edited.isEmpty() ? anyOf(TOLERATIONS, NODE_SELECTION) : TOLERATIONS);
  }

  private static Text tolerate(Workload workload, String taint) {
    int colon = taint.lastIndexOf(':');
    return Text.of(
        "diagnosis.taint-tolerate",
        workload,
        taint.substring(0, colon),
        taint.substring(colon + 1));
  }

  /** A workload that ran on other nodes says nothing about a node that was tainted as it joined. */
  private static boolean workedWithoutTaint(Failure failure, ApiObject node) {
    boolean joinedLater = node.created().isAfter(failure.workload().resource().created());
    return Writes.edit(node, "spec.taints")
        .filter(edit -> !joinedLater || edit.at().isAfter(node.created().plus(JOINING)))
        .filter(edit ->
            new WorkedWithout(failure.situation(), edit.at()).isShownFor(failure.workload()))
        .isPresent();
  }

  /** The workload ran until the taint was set, and that is all that keeps the pod from the node. */
  private static boolean wouldAdmitWithout(Unplaced pod, ApiObject node, String taint) {
    return workedWithoutTaint(pod.failure(), node)
        && !NodeUse.isTaintedOnPurpose(node, taint)
        && pod.taints(node).size() == 1
        && !NodeUse.isCordoned(node)
        && pod.mayFit(node);
  }
}
