package dev.tasuki.diagnosis.rule;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A release of a workload, or an edit of what it reads. */
public sealed interface RecentChange permits RecentChange.Released, ConfigEdit {
  /** Leaves out an edit of variables that no pod has read yet. */
  static Stream<RecentChange> of(Situation situation, Workload workload) {
    return Stream.concat(
        situation.recentRelease(workload, TemplateFields.SPEC).stream()
            .map(release -> new Released(situation, workload, release, TemplateFields.SPEC)),
        ConfigEdit.of(situation, workload)
            .filter(edit -> situation.recent(edit.at()) && !edit.pods().isEmpty()));
  }

  Workload workload();

  /** The object that was written. */
  ApiObject object();

  Instant at();

  /** The live pods that run with it. */
  List<Pod> pods();

  /** Since when the workload had run with it at this moment, at the latest. */
  default Instant inEffect(Instant moment) {
    return ApiFields.latest(
        Stream.concat(
            Stream.of(at()),
            pods().stream()
                .map(pod -> pod.ready() ? pod.readySince() : pod.resource().created())
                .filter(start -> start.isBefore(moment.plus(Onset.TOGETHER)))));
  }

  /** As far as the cluster knows them. */
  List<Difference> differences();

  /** Says what was changed, and when. */
  Text text();

  /** Blames it, and proposes to undo it. */
  Suspect suspect(Text summary);

  /**
   * A new template.
   *
   * @param fields those that could have the effect in question
   */
  record Released(
      Situation situation, Workload workload, WorkloadRelease release, TemplateFields fields)
      implements RecentChange {
    @Override
    public ApiObject object() {
      return workload.resource();
    }

    @Override
    public Instant at() {
      return release.at();
    }

    @Override
    public List<Pod> pods() {
      return release.pods().stream().filter(Pod::live).toList();
    }

    /** A Deployment remembers the end of its rollout, also when those pods are gone. */
    @Override
    public Instant inEffect(Instant moment) {
      return object()
          .condition("Progressing", "True")
          .filter(done -> done.path("reason").asText().equals("NewReplicaSetAvailable"))
          .map(done -> ApiFields.time(done.path("lastUpdateTime")))
          .filter(at()::isBefore)
          .orElseGet(() -> RecentChange.super.inEffect(moment));
    }

    @Override
    public List<Difference> differences() {
      return release.differences();
    }

    @Override
    public Text text() {
      return Phrases.released(situation, workload, release, fields);
    }

    @Override
    public Suspect suspect(Text summary) {
      return new Suspect(CauseKind.RELEASE, object(), summary)
          .in(workload)
          .blame(situation, workload, release, fields);
    }
  }

  /** The edits, and then the release, that came at most so long before this time. */
  static Stream<RecentChange> before(
      Situation situation, Workload workload, Instant time, Duration within) {
    Stream<RecentChange> released =
        WorkloadRelease.of(situation.cluster(), workload).stream()
            .filter(release -> release.touches(TemplateFields.SPEC))
            .map(release -> new Released(situation, workload, release, TemplateFields.SPEC));
    return Stream.concat(ConfigEdit.of(situation, workload), released)
        .filter(change -> !change.at().isAfter(time) && change.at().plus(within).isAfter(time));
  }
}
