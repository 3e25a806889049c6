package dev.tasuki.diagnosis.rule;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The latest edit of a ConfigMap or Secret that a workload uses. */
public record ConfigEdit(Situation situation, Workload workload, ApiObject source, Change change)
    implements RecentChange {
  /** The latest first. */
  public static Stream<ConfigEdit> of(Situation situation, Workload workload) {
    return PodSetting.sources(situation.cluster(), workload)
        .flatMap(source ->
            Writes.dataEdit(situation.cluster(), source)
                .map(change -> new ConfigEdit(situation, workload, source, change))
                .stream())
        .sorted(Comparator.comparing(ConfigEdit::at).reversed());
  }

  @Override
  public ApiObject object() {
    return source;
  }

  @Override
  public Instant at() {
    return change.at();
  }

  @Override
  public List<Pod> pods() {
    List<Pod> stale = stale();
    return workload.live().stream().filter(pod -> !stale.contains(pod)).toList();
  }

  @Override
  public List<Difference> differences() {
    return Writes.drift(source);
  }

  @Override
  public Text text() {
    return Phrases.changed(situation, change);
  }

  /** Whether the pod's containers started before it. */
  public boolean predates(Pod pod) {
    return pod.containers().stream()
        .filter(Container::running)
        .anyMatch(one -> one.started().isBefore(at()));
  }

  /** The pods that still have the earlier value in their environment. */
  public List<Pod> stale() {
    return PodSetting.environment(workload).contains(source.id())
        ? workload.live().stream().filter(this::predates).toList()
        : List.of();
  }

  /**
   * The edit is the cause. Proposes the value that was last applied, if one key differs from that.
   */
  @Override
  public Suspect suspect(Text summary) {
    List<Difference> drift =
        differences().stream().filter(one -> one.path().startsWith("data.")).toList();
    Suspect suspect =
        new Suspect(CauseKind.CONFIG_CHANGED, source, summary)
            .in(workload)
            .blame(this)
            .advise(Text.of("diagnosis.config-changed-advice", source));
    if (drift.size() != 1) {
      return suspect;
    }
    String key = "/data" + ApiFields.step(drift.getFirst().path().substring("data.".length()));
    return suspect.fix(
        ProposedFix.restore(source, key, MissingNode.getInstance()).thenRestart(workload));
  }

  /** The pods that have not seen the edit are the cause. */
  public Suspect staleSuspect() {
    return new Suspect(
            CauseKind.CONFIG_STALE, source, Text.of("diagnosis.config-stale", source, workload))
        .in(workload)
        .because(text())
        .fix(ProposedFix.restart(workload, stale()));
  }
}
