package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.gitops.compare.GitState;
import dev.tasuki.activities.gitops.compare.ObjectField;
import dev.tasuki.activities.gitops.compare.RenderedApplication;
import dev.tasuki.activities.gitops.compare.RenderedObjects;
import dev.tasuki.activities.gitops.compare.RenderedState;
import dev.tasuki.activities.gitops.compare.RenderingContext;
import dev.tasuki.activities.gitops.compare.Scalars;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.catalogue.gitops.FaultyValue;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Renders a paused Application to tell whether Git still has the fault, and what a sync brings. */
record RenderedPause(Control control, RenderingContext context, List<FaultyValue> faults) {
  private static final int MOST_OBJECTS = 200;

  /**
   * The result.
   *
   * @param released the objects that Git has changed since the last sync; absent until Argo CD has
   *     compared the cluster with a state that is correct
   */
  record Verdict(String state, Text summary, Optional<List<String>> released) {}

  Verdict judge() {
    try {
      return compare();
    } catch (NotRendered e) {
      // A commit that cannot be rendered corrects nothing, but this worker may be what fails.
      return new Verdict(
          "unknown",
          Text.join(
              " ",
              Text.of("pause.unknown"),
              Text.of("trace.not-rendered", application().shown(), e.why())),
          Optional.empty());
    }
  }

  private Verdict compare() throws NotRendered {
    GitState heads = GitState.heads(context.revisions());
    RenderedApplication alone = new RenderedApplication(List.of(application()), context);
    // A parent may not have passed its correction on yet, or may be about to pass the fault on.
    RenderedApplication whole = RenderedApplication.renderable(control, context, heads);
    for (RenderedApplication one : List.of(whole, alone)) {
      RenderedState head = one.at(heads);
      List<FaultyValue> left = head.still(faults);
      if (!faults.stream().map(ObjectField::of).allMatch(head.manifests()::has)) {
        return new Verdict("unknown", Text.of("pause.object-gone"), Optional.empty());
      }
      if (!left.isEmpty() && !one.equals(whole)) {
        Text waiting =
            Text.of("pause.in-parent", whole.chain().get(1).shown(), application().shown());
        return new Verdict("faulty", waiting, Optional.empty());
      }
      if (!left.isEmpty()) {
        ObjectField field = ObjectField.of(left.getFirst());
        Text value = head.manifests().shown(field);
        return left.size() == faults.size()
            ? new Verdict(
                "faulty",
                Text.of("pause.still", field.object(), field.shown(), value),
                Optional.empty())
            : new Verdict(
                "unknown",
                Text.of("pause.partly", field.object(), field.shown(), value),
                Optional.empty());
      }
    }
    return new Verdict("corrected", Text.of("pause.corrected"), released(alone, heads));
  }

  private Optional<List<String>> released(RenderedApplication alone, GitState heads) {
    List<GitSource> sources = sources();
    Optional<RenderedState> compared =
        alone
            .ifValid(heads.at(sources, GitSource::seen))
            .filter(rendering -> rendering.still(faults).isEmpty() && hasComparedItsSources());
    if (compared.isEmpty()) {
      return Optional.empty();
    }
    Set<String> objects = new TreeSet<>();
    faults.forEach(fault -> objects.add(fault.object()));
    lastSynced(heads)
        .ifPresent(synced -> objects.addAll(synced.differingObjects(compared.get().manifests())));
    return Optional.of(objects.stream().limit(MOST_OBJECTS).toList());
  }

  private boolean hasComparedItsSources() {
    JsonNode object = application().object();
    JsonNode compared = object.at("/status/sync/comparedTo");
    String key = object.at("/spec/sources").isEmpty() ? "source" : "sources";
    return compared.isMissingNode()
        || Scalars.of(compared.path(key), List.of())
            .entrySet()
            .containsAll(
                Scalars.of(object.path("spec").path(key), List.of()).entrySet().stream()
                    .filter(entry -> !entry.getValue().matches("|false|\\{}"))
                    .toList());
  }

  /** Its history has the sources as they were, also after a rollback. */
  private Optional<RenderedObjects> lastSynced(GitState heads) {
    ObjectNode then = application().object().deepCopy();
    JsonNode history = then.at("/status/history");
    JsonNode last = history.path(history.size() - 1);
    for (String key : List.of("source", "sources")) {
      if (then.path("spec").has(key) && last.has(key)) {
        then.withObject("/spec").set(key, last.get(key));
      }
    }
    GitState synced =
        heads.at(
            sources(), source -> source.syncs().isEmpty() ? "" : source.syncs().getLast().commit());
    return new RenderedApplication(List.of(application().sibling(then)), context)
        .ifValid(synced)
        .map(RenderedState::manifests);
  }

  private List<GitSource> sources() {
    return control.sources().stream().filter(one -> one.deployer().equals(application())).toList();
  }

  private Controller application() {
    return control.chain().getFirst();
  }
}
