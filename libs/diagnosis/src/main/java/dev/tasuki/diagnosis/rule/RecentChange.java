package dev.tasuki.diagnosis.rule;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A release of a workload, or an edit of what it reads. */
public sealed interface RecentChange {
  /** Leaves out an edit of variables that no pod has read yet. */
  static Stream<RecentChange> of(Situation situation, Workload workload) {
    return Stream.<RecentChange>concat(
            WorkloadRelease.of(situation.cluster(), workload).stream()
                .filter(release -> release.touches(TemplateFields.SPEC))
                .map(release -> new Released(situation, workload, release)),
            ConfigEdit.of(situation, workload)
                .filter(edit -> edit.stale().size() < workload.live().size())
                .map(Edited::new))
        .filter(change -> situation.recent(change.at()));
  }

  Workload workload();

  /** The object that was written. */
  ApiObject object();

  Instant at();

  /** As far as the cluster knows them. */
  List<Difference> differences();

  /** Says what was changed, and when. */
  Text text();

  /** Blames it, and proposes to undo it. */
  Suspect suspect(Text summary);

  /** A new template. */
  record Released(Situation situation, Workload workload, WorkloadRelease release)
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
    public List<Difference> differences() {
      return release.differences();
    }

    @Override
    public Text text() {
      return Phrases.released(situation, workload, release, TemplateFields.SPEC);
    }

    @Override
    public Suspect suspect(Text summary) {
      return new Suspect(CauseKind.RELEASE, object(), summary)
          .in(workload)
          .blame(situation, workload, release, TemplateFields.SPEC);
    }
  }

  /** New data in a ConfigMap or Secret. */
  record Edited(ConfigEdit edit) implements RecentChange {
    @Override
    public Workload workload() {
      return edit.workload();
    }

    @Override
    public ApiObject object() {
      return edit.source();
    }

    @Override
    public Instant at() {
      return edit.at();
    }

    @Override
    public List<Difference> differences() {
      return Writes.drift(edit.source());
    }

    @Override
    public Text text() {
      return Phrases.changed(edit.situation(), edit.change());
    }

    @Override
    public Suspect suspect(Text summary) {
      return edit.suspect(summary);
    }
  }
}
