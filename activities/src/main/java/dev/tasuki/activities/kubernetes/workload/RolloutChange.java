package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.Resumed;
import dev.tasuki.activities.kubernetes.object.Reverts;
import dev.tasuki.activities.kubernetes.object.RunMark;
import dev.tasuki.activities.kubernetes.view.ChangeMark;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.workload.Rollout;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one rollout step is to change in a workload.
 *
 * @param patch empty if there is nothing to change
 * @param ours a lost attempt of this step has changed it already
 * @param because why there is nothing to change; empty if there is, or it was ours
 */
record RolloutChange(
    Map<String, Object> patch,
    SortedMap<String, Object> facts,
    List<Text> effects,
    boolean ours,
    String because,
    long revision) {
  private static final int LINES = 15;

  static RolloutChange of(
      Rollout.Input input,
      ObjectPlace place,
      GenericKubernetesResource read,
      Attempt attempt,
      KubernetesClient reading) {
    return switch (input.op()) {
      case "restart" -> restart(place, read, attempt);
      case "undo" -> undo(input, place, read, attempt, new Revisions(reading));
      case "pause" -> pause(place, read, attempt);
      case "resume" -> resume(place, read, attempt);
      case String other ->
          throw new RunbookException(
              RunbookError.INPUT_INVALID, Text.of("rollout.unknown-op", other));
    };
  }

  private static RolloutChange restart(
      ObjectPlace place, GenericKubernetesResource read, Attempt attempt) {
    refusePaused(place, read, Text.of("verb.restarted"));
    String token = attempt.call().token();
    String stamp =
        Tree.text(Workloads.template(read), "metadata", "annotations", Rollout.RESTARTED_BY);
    if (stamp.equals(token)) {
      return done(read, attempt, 0);
    }
    Map<String, Object> annotations = Map.of(Rollout.RESTARTED_BY, token);
    return new RolloutChange(
        Map.of("spec", Map.of("template", Map.of("metadata", Map.of("annotations", annotations)))),
        uid(read),
        List.of(
            Workloads.wanted(read) == 1
                ? Text.of("rollout.restart.one", place.shown(), Workloads.manner(read))
                : Text.of(
                    "rollout.restart",
                    Workloads.wanted(read),
                    place.shown(),
                    Workloads.manner(read))),
        false,
        "",
        0);
  }

  private static RolloutChange undo(
      Rollout.Input input,
      ObjectPlace place,
      GenericKubernetesResource read,
      Attempt attempt,
      Revisions revisions) {
    refusePaused(place, read, Text.of("verb.rolled-back"));
    String token = attempt.call().token();
    String mark = Metadata.annotation(read, Rollout.ROLLED_BACK_BY);
    // What came before the latest is another one once it is rolled back: the mark tells.
    if (mark.startsWith(token + " ")) {
      return done(read, attempt, Long.parseLong(mark.substring(token.length() + 1)));
    }
    Revision wanted = revisions.wanted(read, place, input.toRevision());
    SortedMap<String, Object> facts = uid(read);
    facts.put(Rollout.REVISION, wanted.number());
    facts.put(Rollout.TEMPLATE, Json.digest(Revisions.template(wanted)));
    SortedMap<String, Object> present = Templates.asAskedFor(Workloads.template(read));
    SortedMap<String, @Nullable Object> template =
        Templates.patch(present, Revisions.template(wanted));
    if (template.isEmpty()) {
      Text because = Text.of("rollout.same", wanted.number());
      return new RolloutChange(
          Map.of(), facts, List.of(because), false, because.english(), wanted.number());
    }
    List<Text> effects = new ArrayList<>();
    effects.add(
        Workloads.wanted(read) == 1
            ? Text.of("rollout.undo.one", wanted.number(), place.shown(), Workloads.manner(read))
            : Text.of(
                "rollout.undo",
                wanted.number(),
                Workloads.wanted(read),
                place.shown(),
                Workloads.manner(read)));
    effects.addAll(
        Effects.first(LINES, Templates.differences(present, Revisions.template(wanted))));
    Map<String, Object> patch =
        Map.of(
            "metadata",
            annotation(Rollout.ROLLED_BACK_BY, token + " " + wanted.number()),
            "spec",
            Map.of("template", template));
    List<String> replaced =
        ChangeMark.replaced(
            "/spec/template",
            Json.mapper().valueToTree(present),
            Json.mapper().valueToTree(Revisions.template(wanted)));
    return new RolloutChange(
        Reverts.marked(patch, read, replaced, attempt), facts, effects, false, "", wanted.number());
  }

  private static RolloutChange pause(
      ObjectPlace place, GenericKubernetesResource read, Attempt attempt) {
    String mark = RunMark.of(attempt.call().run());
    if (paused(read)) {
      String by = Metadata.annotation(read, Rollout.PAUSED_BY);
      if (by.equals(mark)) {
        return done(read, attempt, 0);
      }
      return nothing(
          read, by.isEmpty() ? Text.of("progress.rollout.paused") : Text.of("rollout.paused", by));
    }
    return new RolloutChange(
        Map.of("metadata", annotation(Rollout.PAUSED_BY, mark), "spec", Map.of("paused", true)),
        uid(read),
        List.of(Text.of("rollout.pause", place.shown())),
        false,
        "",
        0);
  }

  private static RolloutChange resume(
      ObjectPlace place, GenericKubernetesResource read, Attempt attempt) {
    if (!paused(read)) {
      return nothing(read, Text.of("rollout.running"));
    }
    String by = Metadata.annotation(read, Rollout.PAUSED_BY);
    if (!by.equals(RunMark.of(attempt.call().run()))) {
      return nothing(read, by.isEmpty() ? Text.of("paused.not-by-run") : Text.of("paused.by", by));
    }
    SortedMap<String, @Nullable Object> spec = new TreeMap<>();
    spec.put("paused", null);
    return new RolloutChange(
        Map.of("metadata", annotation(Rollout.PAUSED_BY, null), "spec", spec),
        uid(read),
        List.of(Text.of("rollout.resume", place.shown())),
        false,
        "",
        0);
  }

  private static void refusePaused(ObjectPlace place, GenericKubernetesResource read, Text verb) {
    if (paused(read)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("rollout.is-paused", place.shown(), verb));
    }
  }

  private static boolean paused(GenericKubernetesResource read) {
    return Tree.yes(read, "spec", "paused");
  }

  private static SortedMap<String, Object> annotation(String key, @Nullable String value) {
    SortedMap<String, @Nullable Object> annotations = new TreeMap<>();
    annotations.put(key, value);
    return new TreeMap<>(Map.of("annotations", annotations));
  }

  private static RolloutChange done(
      GenericKubernetesResource read, Attempt attempt, long revision) {
    return new RolloutChange(
        Map.of(),
        Resumed.facts(attempt.call(), Rollout.UID, read.getMetadata().getUid()),
        List.of(Text.of("rollout.done")),
        true,
        "",
        revision);
  }

  private static RolloutChange nothing(GenericKubernetesResource read, Text because) {
    return new RolloutChange(
        Map.of(),
        uid(read),
        List.of(Text.of("effect.changes-nothing", because)),
        false,
        because.english(),
        0);
  }

  private static SortedMap<String, Object> uid(GenericKubernetesResource read) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(Rollout.UID, read.getMetadata().getUid());
    return facts;
  }
}
