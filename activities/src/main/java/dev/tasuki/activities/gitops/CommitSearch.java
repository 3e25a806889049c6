package dev.tasuki.activities.gitops;

import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.kubernetes.control.GitSource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Finds the commits that changed the faulty fields, from the deployed commit backwards. It goes by
 * the field in the object's manifest, else by a setting with the faulty value, else by the time of
 * the sync.
 */
final class CommitSearch {
  /**
   * Unless a release is blamed, what has been in Git for longer has worked, and is not reverted.
   */
  static final Duration RECENT = Duration.ofDays(1);

  private final FaultyFields fault;
  private final GitSource source;
  private final List<ChangedValues> commits = new ArrayList<>();

  /** The commits deployed by the sync during which the object changed; empty if that is unknown. */
  private final List<ChangedValues> synced = new ArrayList<>();

  /**
   * A commit that may be to blame.
   *
   * @param values how it changed the faulty fields; none if only its time points at it
   */
  record Suspect(ChangedValues commit, List<ChangedValues.Changed> values) {
    Suspect {
      values = List.copyOf(values);
    }
  }

  CommitSearch(
      FaultyFields fault, GitSource source, RepositoryCopy copy, RevCommit deployed, Instant now)
      throws IOException {
    this.fault = fault;
    this.source = source;
    SourceFiles files = new SourceFiles(source, copy, deployed);
    Optional<FaultySync> sync =
        fault
            .changedAt()
            .filter(at -> fault.rollBack() || at.isAfter(now.minus(RECENT)))
            .flatMap(at -> FaultySync.during(source.deployer(), source.syncs(), at))
            .filter(one -> one.before().isPresent());
    boolean inSync = false;
    RevCommit commit = deployed;
    for (Optional<RevCommit> parent = copy.parent(commit);
        parent.isPresent();
        parent = copy.parent(commit)) {
      inSync =
          sync.isPresent()
              && (inSync || is(commit, sync.get().sync()))
              && !is(commit, sync.get().before().orElseThrow());
      if (inSync
          || fault.rollBack()
          || Instant.ofEpochSecond(commit.getCommitTime()).isAfter(now.minus(RECENT))) {
        ChangedValues changed = ChangedValues.of(copy, parent.get(), commit, files);
        commits.add(changed);
        if (inSync && !changed.files().isEmpty()) {
          synced.add(changed);
        }
      }
      commit = parent.get();
    }
  }

  private static boolean is(RevCommit commit, GitSource.Sync sync) {
    return !sync.commit().isEmpty() && commit.name().startsWith(sync.commit());
  }

  /** More than one is a doubt. */
  List<Suspect> suspects() {
    List<Suspect> found = byField();
    if (found.isEmpty()) {
      found = bySetting();
    }
    if (found.isEmpty()
        && !fault.fields().isEmpty()
        && source.deployer().equals(fault.chain().getFirst())) {
      found =
          synced.stream()
              .filter(ChangedValues::opaque)
              .map(commit -> new Suspect(commit, List.of()))
              .toList();
    }
    return found;
  }

  /** Of each field, the last commit that gave it its faulty value. */
  private List<Suspect> byField() {
    Set<FaultyFields.Field> open = new HashSet<>(fault.fields());
    List<Suspect> found = new ArrayList<>();
    for (ChangedValues commit : commits) {
      List<ChangedValues.Changed> values = new ArrayList<>();
      for (ChangedValues.Changed change : commit.values()) {
        if (open.removeIf(
            field ->
                FieldMatch.isField(fault, field, change.place())
                    && FieldMatch.isSame(field.faulty(), change.valueAfter()))) {
          values.add(change);
        }
      }
      if (!values.isEmpty()) {
        found.add(new Suspect(commit, values));
      }
    }
    return found;
  }

  private List<Suspect> bySetting() {
    List<Suspect> found =
        (synced.isEmpty() ? commits : synced)
            .stream()
                .map(
                    commit ->
                        new Suspect(
                            commit,
                            commit.values().stream()
                                .filter(change -> fault.mayBeSetBy(change.place(), source))
                                .filter(
                                    change ->
                                        fault.fields().stream()
                                            .anyMatch(field -> FieldMatch.showsIn(field, change)))
                                .toList()))
                .filter(suspect -> !suspect.values().isEmpty())
                .toList();
    List<Suspect> named =
        found.stream()
            .map(
                suspect ->
                    new Suspect(
                        suspect.commit(),
                        suspect.values().stream()
                            .filter(change -> FieldMatch.namesObject(fault, change.place()))
                            .toList()))
            .filter(suspect -> !suspect.values().isEmpty())
            .toList();
    return named.isEmpty() ? found : named;
  }
}
