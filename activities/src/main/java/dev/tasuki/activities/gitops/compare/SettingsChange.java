package dev.tasuki.activities.gitops.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Two successive syncs of an Application between which its sources were changed outside Git.
 *
 * @param levels the rendered application, and its parents up to that Application
 */
record SettingsChange(List<RenderedState.Level> levels, Sync before, Sync after) {
  /** An entry of the history. The present settings are one that has no revisions and no end. */
  record Sync(ArrayNode sources, List<String> revisions, Instant ended) {
    /** A chart gets its exact version in place of a range. */
    private static Sync of(JsonNode entry, Instant ended) {
      Sync sync = new Sync(ObjectTrees.newObject().arrayNode(), new ArrayList<>(), ended);
      boolean several = !entry.path("sources").isEmpty();
      for (JsonNode source : several ? entry.path("sources") : List.of(entry.path("source"))) {
        String revision =
            entry.at(several ? "/revisions/" + sync.sources.size() : "/revision").asText();
        ObjectNode copy = ObjectTrees.copyOf(source);
        boolean isChart = source.has("chart") && !revision.isEmpty();
        sync.sources.add(isChart ? copy.put("targetRevision", revision) : copy);
        sync.revisions.add(revision);
      }
      return sync;
    }

    /** Whether a commit was there at this sync. Of a branch that it does not name, time tells. */
    boolean includes(Branch branch, RevCommit commit) throws IOException {
      boolean named = false;
      for (String revision : revisions) {
        Optional<RevCommit> synced = branch.copy().commit(revision);
        named |= synced.isPresent();
        if (synced.filter(one -> one.getCommitTime() >= commit.getCommitTime()).isPresent()
            && branch.copy().contains(synced.get(), commit)) {
          return true;
        }
      }
      return !named && commit.getCommitTime() <= ended.getEpochSecond();
    }
  }

  /** Those that were synced after some time, the latest first. */
  static List<SettingsChange> behind(RenderedState start, Instant since) {
    List<RenderedState.Level> levels = start.levelsUpToSettings();
    JsonNode top = levels.getLast().controller().object();
    List<SettingsChange> changes = new ArrayList<>();
    Sync after = Sync.of(top.path("spec"), Instant.MAX);
    for (JsonNode entry : top.at("/status/history").valueStream().toList().reversed()) {
      Sync before = Sync.of(entry, ApiFields.time(entry.path("deployedAt")));
      if (!after.ended().isAfter(since)
          || !(before.sources().get(0).has("repoURL") && after.sources().get(0).has("repoURL"))) {
        break;
      }
      changes.add(new SettingsChange(levels, before, after));
      after = before;
    }
    changes.removeIf(change -> change.names().isEmpty());
    return changes;
  }

  Controller application() {
    return levels.getLast().controller();
  }

  /** Such as {@code path, helm.valueFiles}. Their values may be secrets. */
  String names() {
    return Sets.symmetricDifference(
            Scalars.of(before.sources(), List.of()).entrySet(),
            Scalars.of(after.sources(), List.of()).entrySet())
        .stream()
        .filter(setting -> !setting.getValue().matches("|false|\\{}"))
        .map(setting -> setting.getKey().stream().skip(1).limit(2).collect(Collectors.joining(".")))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /** What the earlier sync rendered. The branches that it does not name stay as they are. */
  RenderedState renderBefore(GitState later, RenderingContext context)
      throws NotRendered, IOException {
    GitState state = later;
    ArrayNode sources = before.sources().deepCopy();
    List<Optional<Branch>> named =
        sources
            .valueStream()
            .map(one -> later.revisions().branch(url(one), one.path("targetRevision").asText()))
            .toList();
    for (int i = 0; i < sources.size(); i++) {
      String revision = before.revisions().get(i);
      Optional<Branch> branch = named.get(i);
      // A fix can be made only on a branch that is followed now, so one with that commit stands in.
      for (Branch now : levels.getLast().paths().keySet()) {
        if (!named.contains(Optional.of(now)) && isOn(now, revision, later)) {
          branch = Optional.of(now);
          ((ObjectNode) sources.get(i))
              .put("repoURL", now.repository().identity())
              .put("targetRevision", now.name());
        }
      }
      if (branch.isPresent()) {
        Text lost = Text.of("trace.no-revision", branch.get().repository().identity(), revision);
        state =
            state.with(
                branch.get(), commit(branch.get(), revision).orElseThrow(() -> WhyNot.of(lost)));
      }
    }
    ObjectNode then = ObjectTrees.copyOf(application().object());
    ObjectNode spec = then.withObject("/spec").remove(List.of("source", "sources"));
    spec.set(
        sources.size() > 1 ? "sources" : "source", sources.size() > 1 ? sources : sources.get(0));
    List<Controller> chain =
        new ArrayList<>(levels.stream().map(RenderedState.Level::controller).toList());
    chain.add(chain.removeLast().sibling(then));
    return new RenderedApplication(chain, context).at(state);
  }

  private static String url(JsonNode source) {
    return source.path("repoURL").asText();
  }

  private static boolean isOn(Branch branch, String revision, GitState state) throws IOException {
    Optional<RevCommit> commit = commit(branch, revision);
    return commit.isPresent()
        && branch.copy().contains(state.revisions().head(branch), commit.get());
  }

  private static Optional<RevCommit> commit(Branch branch, String revision) {
    return branch.repository().work(_ -> branch.copy().commitOn(branch.name(), revision));
  }
}
