package dev.tasuki.diagnosis.rule;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.Wording;
import dev.tasuki.diagnosis.change.Release;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.snapshot.Fields;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Resource;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A fix with the text that describes it. */
public final class Proposal {
  /** How a snapshot marks a value that it does not hold. */
  public static final String HIDDEN = "(hidden";

  private static final int LONGEST = 8192;

  private final Fix.Action action;
  private final String namespace;
  private final String object;
  private Text text;
  private String container = "";
  private long fromRevision;
  private long toRevision;
  private String field = "";
  private String before = "";
  private String after = "";
  private boolean known;
  private List<String> names = List.of();
  private String thenRestart = "";

  private Proposal(Fix.Action action, String namespace, String object, Text text) {
    this.action = action;
    this.namespace = namespace;
    this.object = object;
    this.text = text;
  }

  private Proposal(Fix.Action action, Resource object, Text text) {
    this(action, object.namespace(), object.id(), text);
  }

  public static Proposal manual(Text instructions) {
    return new Proposal(Fix.Action.MANUAL, "", "", instructions);
  }

  public static Proposal rollBack(Workload workload, Release release) {
    long to = release.previous().number();
    Proposal fix =
        new Proposal(
            Fix.Action.ROLL_BACK,
            workload.resource(),
            release.previousServes()
                ? Text.of("diagnosis.fix-roll-back-serving", to)
                : Text.of("diagnosis.fix-roll-back", to));
    fix.fromRevision = release.revision();
    fix.toRevision = to;
    fix.known = release.previousServes();
    return fix;
  }

  /**
   * Puts back what was last applied there, or else sets the suggestion; a missing node removes the
   * field.
   */
  public static Proposal restore(Resource object, String pointer, JsonNode suggestion) {
    Optional<JsonNode> earlier = Writes.earlier(object, pointer);
    JsonNode value = earlier.orElse(suggestion);
    String path = pointer.substring(1).replace('/', '.').replace("~1", "/");
    String shown = ShortText.of(value.toString(), 120);
    String before = object.at(pointer).toString();
    if (Stream.of(before, value.toString())
        .anyMatch(one -> one.contains(HIDDEN) || one.contains("***") || one.length() > LONGEST)) {
      return manual(Text.of("diagnosis.fix-by-hand", path, object));
    }
    Proposal fix =
        new Proposal(
            Fix.Action.SET_FIELD,
            object,
            earlier.isPresent()
                ? Text.of("diagnosis.fix-put-back", path, object, shown)
                : value.isMissingNode()
                    ? Text.of("diagnosis.fix-remove", path, object)
                    : Text.of("diagnosis.fix-set", path, object, shown));
    fix.field = pointer;
    fix.before = before;
    fix.after = value.toString();
    fix.known = earlier.isPresent();
    return fix;
  }

  /** Sets the replica count, to one that an event has recorded or to a suggestion. */
  public static Proposal scale(Workload workload, long replicas, boolean recorded) {
    Proposal fix = restore(workload.resource(), "/spec/replicas", LongNode.valueOf(replicas));
    if (recorded) {
      fix.text = Text.of("diagnosis.fix-scale", workload, replicas);
      fix.after = String.valueOf(replicas);
      fix.known = true;
    }
    return fix;
  }

  public static Proposal restart(Workload workload, List<Pod> pods) {
    Proposal fix =
        new Proposal(
            Fix.Action.RESTART,
            workload.resource(),
            Text.of("diagnosis.fix-restart", workload, Phrases.some(pods)));
    fix.names = pods.stream().map(Pod::name).limit(50).toList();
    return fix;
  }

  public static Proposal uncordon(List<Resource> nodes) {
    return ofNodes(
        Fix.Action.UNCORDON, nodes, Text.of("diagnosis.fix-uncordon", Phrases.some(nodes)));
  }

  public static Proposal removeTaint(List<Resource> nodes, String taint) {
    Proposal fix =
        ofNodes(
            Fix.Action.REMOVE_TAINT,
            nodes,
            Text.of("diagnosis.fix-untaint", taint, Phrases.some(nodes)));
    fix.field = taint;
    return fix;
  }

  private static Proposal ofNodes(Fix.Action action, List<Resource> nodes, Text text) {
    Proposal fix = new Proposal(action, nodes.getFirst(), text);
    fix.names = nodes.stream().map(Resource::name).limit(50).toList();
    return fix;
  }

  /** By half. */
  public static Proposal raiseMemory(Workload workload, String container, String limit) {
    String raised = (long) Math.ceil(Fields.quantity(limit) * 1.5 / (1 << 20)) + "Mi";
    Proposal fix =
        new Proposal(
            Fix.Action.RAISE_MEMORY, workload.resource(), Text.of("diagnosis.fix-memory", raised));
    fix.container = container;
    fix.before = limit;
    fix.after = raised;
    return fix;
  }

  public static Proposal raiseQuota(Resource quota, String resource, String limit) {
    Proposal fix =
        new Proposal(
            Fix.Action.RAISE_QUOTA, quota, Text.of("diagnosis.fix-quota", resource, limit));
    fix.field = "/spec/hard" + Fields.step(resource);
    fix.before = quota.text(fix.field);
    fix.after = limit;
    return fix;
  }

  public static Proposal delete(Resource object) {
    return new Proposal(Fix.Action.DELETE, object, Text.of("diagnosis.fix-delete"));
  }

  public static Proposal rerun(Workload job) {
    return new Proposal(
        Fix.Action.RERUN,
        job.resource(),
        Text.of("diagnosis.fix-rerun", job.resource().owner().replace("CronJob/", "")));
  }

  /**
   * The change takes effect only in new pods, or the controller would wait minutes to try again.
   */
  public Proposal thenRestart(Workload workload) {
    if (action != Fix.Action.MANUAL
        && workload
            .resource()
            .namespace()
            .equals(namespace.isEmpty() ? workload.namespace() : namespace)
        && !workload.isJob()
        && !workload.resource().is("Pod")) {
      thenRestart = workload.resource().id();
    }
    return this;
  }

  public Fix.Action action() {
    return action;
  }

  public Text text() {
    return text;
  }

  /** With these words, which may say more than its own. */
  public Fix typed(Text words) {
    return new Fix(
        action,
        namespace,
        object,
        container,
        fromRevision,
        toRevision,
        field,
        before,
        after,
        known,
        names,
        thenRestart,
        Wording.of(words));
  }
}
