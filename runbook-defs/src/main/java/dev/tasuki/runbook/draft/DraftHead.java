package dev.tasuki.runbook.draft;

import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a draft says of the whole run: its triggers, its duration and the drafts that it runs. */
public final class DraftHead {
  private final List<Map<String, Object>> triggers = new ArrayList<>();
  private final Map<String, SourceText> children = new LinkedHashMap<>();
  private final List<String> leftOut = new ArrayList<>();
  private String maxDuration = "";
  private boolean needsReview;
  private String id = "";
  private String target = "none";

  /** Adds a trigger, which gets a placeholder as its target if it needs one. */
  public void trigger(Map<String, Object> trigger) {
    triggers.add(new LinkedHashMap<>(trigger));
  }

  /** Keeps the draft from being executed, because its source leaves the meaning to a reader. */
  public void requireReview() {
    needsReview = true;
  }

  /** Lists a part of the source that no step shows. */
  public void leaveOut(String what) {
    leftOut.add(DraftText.masked(what));
  }

  List<String> leftOut() {
    return List.copyOf(leftOut);
  }

  boolean needsReview() {
    return needsReview;
  }

  public void maxDuration(String duration) {
    maxDuration = duration;
  }

  /** Notes that the draft runs another one, and therefore needs the same kind of target. */
  public void runs(WrittenDraft child, DraftHead head) {
    children.putAll(head.children);
    children.put(head.id, new SourceText(head.id + ".yaml", child.text()));
    target = target.equals("cluster") || head.target.equals("none") ? target : head.target;
  }

  /** The drafts that it runs, directly or through others. The checker needs them. */
  public List<SourceText> children() {
    return List.copyOf(children.values());
  }

  /**
   * Writes the keys from {@code target} on.
   *
   * @param ofSteps the kind of target that the draft's own steps need
   */
  void write(DraftYaml yaml, Draft draft, String runbook, String ofSteps) {
    id = runbook;
    target = target.equals("cluster") || ofSteps.equals("none") ? target : ofSteps;
    yaml.entry("", "target", target);
    if (!maxDuration.isEmpty()) {
      yaml.entry("", "max-duration", maxDuration);
    }
    if (triggers.isEmpty()) {
      return;
    }
    if (!target.equals("none")) {
      triggers.forEach(trigger -> trigger.put("target", "your-" + target));
      yaml.decision("", draft.text("rundeck.todo.triggerTarget", "your-" + target));
    }
    yaml.entry("", "triggers", triggers);
  }
}
