package dev.tasuki.runs.pause;

import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The latest pause and resume orders for one run, one target, or everything.
 *
 * @param pause the pause order; absent only for the global pause that follows a lost board or a
 *     failover
 * @param resumes the resume orders since then, each from a different user
 */
public record PauseEntry(
    SwitchScope scope,
    String name,
    Optional<Signed<SwitchRecord>> pause,
    List<Signed<SwitchRecord>> resumes) {
  public PauseEntry {
    resumes = List.copyOf(resumes);
  }

  static PauseEntry paused(Signed<SwitchRecord> pause) {
    SwitchRecord body = pause.body();
    return new PauseEntry(body.scope(), body.name(), Optional.of(pause), List.of());
  }

  PauseEntry resumed(Signed<SwitchRecord> resume) {
    List<Signed<SwitchRecord>> more = new ArrayList<>(resumes);
    more.add(resume);
    return new PauseEntry(scope, name, pause, more);
  }

  /** Whether it is still paused. */
  boolean open() {
    return resumes.size() < (ofFailover() ? 1 : scope.resumers());
  }

  boolean ofFailover() {
    return scope == SwitchScope.EVERYTHING && !name.isEmpty();
  }

  List<String> resumers() {
    return resumes.stream().map(resume -> resume.body().person().name()).toList();
  }
}
