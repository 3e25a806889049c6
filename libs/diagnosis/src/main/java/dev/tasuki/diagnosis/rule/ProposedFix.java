package dev.tasuki.diagnosis.rule;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.metrics.Unit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A fix with the text that describes it. */
public final class ProposedFix {
  /** How a snapshot marks a value that it does not hold. */
  public static final String HIDDEN = "(hidden";

  private static final int LONGEST = 8192;

  private final Fix.Action action;
  private final String namespace;
  private final String object;
  private Text text;
  private Optional<Text> ownTitle = Optional.empty();
  private String container = "";
  private long fromRevision;
  private long toRevision;
  private String field = "";
  private String before = "";
  private String after = "";
  private boolean known;
  private List<String> names = List.of();
  private String thenRestart = "";

  private ProposedFix(Fix.Action action, String namespace, String object, Text text) {
    this.action = action;
    this.namespace = namespace;
    this.object = object;
    this.text = text;
  }

  private ProposedFix(Fix.Action action, ApiObject object, Text text) {
    // No runbook changes an object of a kind that Tasuki does not know.
    this(object.inferred() ? Fix.Action.MANUAL : action, object.namespace(), object.id(), text);
  }

  public static ProposedFix manual(Text instructions) {
    return new ProposedFix(Fix.Action.MANUAL, "", "", instructions);
  }

  public static ProposedFix rollBack(Workload workload, WorkloadRelease release) {
    long to = release.previous().number();
    if (workload.resource().inferred()) {
      return manual(
          workload.resource().is("Rollout")
              ? Text.of("diagnosis.rollout-abort", workload, to)
              : Text.of("diagnosis.owner-roll-back", workload, release.previous().resource()));
    }
    Text text =
        release.previousServes()
            ? Text.of("diagnosis.fix-roll-back-serving", to)
            : Text.of("diagnosis.fix-roll-back", to);
    ProposedFix fix = new ProposedFix(Fix.Action.ROLL_BACK, workload.resource(), text);
    fix.fromRevision = release.revision();
    fix.toRevision = to;
    fix.known = release.previousServes();
    return fix;
  }

  /**
   * Puts back what was last applied there, or else sets the suggestion; a missing node removes the
   * field.
   */
  public static ProposedFix restore(ApiObject object, String pointer, JsonNode suggestion) {
    Optional<JsonNode> earlier = Writes.earlier(object, pointer);
    JsonNode value = earlier.orElse(suggestion);
    String path = pointer.substring(1).replace('/', '.').replace("~1", "/");
    String shown = ShortText.of(value.toString(), 120);
    if (!canBeSet(object, pointer, value)) {
      return manual(Text.of("diagnosis.fix-by-hand", path, object));
    }
    Text text =
        value.isMissingNode()
            ? Text.of("diagnosis.fix-remove", path, object)
            : Text.of("diagnosis.fix-set", path, object, shown);
    if (earlier.isPresent()) {
      text = Text.of("diagnosis.fix-put-back", path, object, shown);
    }
    ProposedFix fix = ofField(object, pointer, value, text);
    fix.known = earlier.isPresent();
    return fix;
  }

  /**
   * Suggests a new value, whatever was last applied. Absent if a part of the field is hidden, if it
   * is too long, or if a controller manages the object: a fix in Git adds no field, and would
   * revert the commit that brought the safeguard instead.
   */
  public static Optional<ProposedFix> suggest(
      ApiObject object, String pointer, JsonNode value, Text title, Text text) {
    String tool = object.json().path(ApiObject.MANAGED_BY).path("tool").asText();
    if (!canBeSet(object, pointer, value) || !(tool.isEmpty() || tool.equals("helm"))) {
      return Optional.empty();
    }
    ProposedFix fix = ofField(object, pointer, value, text);
    fix.ownTitle = Optional.of(title);
    return Optional.of(fix);
  }

  private static boolean canBeSet(ApiObject object, String pointer, JsonNode value) {
    return Stream.of(object.at(pointer).toString(), value.toString())
        .noneMatch(
            one -> one.contains(HIDDEN) || one.contains(Masks.MARK) || one.length() > LONGEST);
  }

  private static ProposedFix ofField(ApiObject object, String pointer, JsonNode value, Text text) {
    ProposedFix fix = new ProposedFix(Fix.Action.SET_FIELD, object, text);
    fix.field = pointer;
    fix.before = object.at(pointer).toString();
    fix.after = value.toString();
    return fix;
  }

  /** Sets the replica count, to one that an event has recorded or to a suggestion. */
  public static ProposedFix scale(Workload workload, long replicas, boolean recorded) {
    ProposedFix fix = restore(workload.resource(), "/spec/replicas", LongNode.valueOf(replicas));
    if (recorded) {
      fix.text = Text.of("diagnosis.fix-scale", workload, replicas);
      fix.after = String.valueOf(replicas);
      fix.known = true;
    }
    return fix;
  }

  public static ProposedFix restart(Workload workload, List<Pod> pods) {
    Text text = Text.of("diagnosis.fix-restart", workload, Phrases.some(pods));
    ProposedFix fix = new ProposedFix(Fix.Action.RESTART, workload.resource(), text);
    fix.names = pods.stream().map(Pod::name).limit(50).toList();
    return fix;
  }

  public static ProposedFix uncordon(List<ApiObject> nodes) {
    return ofNodes(
        Fix.Action.UNCORDON, nodes, Text.of("diagnosis.fix-uncordon", Phrases.some(nodes)));
  }

  public static ProposedFix removeTaint(List<ApiObject> nodes, String taint) {
    Text text = Text.of("diagnosis.fix-untaint", taint, Phrases.some(nodes));
    ProposedFix fix = ofNodes(Fix.Action.REMOVE_TAINT, nodes, text);
    fix.field = taint;
    return fix;
  }

  private static ProposedFix ofNodes(Fix.Action action, List<ApiObject> nodes, Text text) {
    ProposedFix fix = new ProposedFix(action, nodes.getFirst(), text);
    fix.names = nodes.stream().map(ApiObject::name).limit(50).toList();
    return fix;
  }

  /** By half. */
  public static ProposedFix raiseMemory(Workload workload, String container, String limit) {
    return raiseMemory(workload, container, limit, 0);
  }

  /** By half, and at least to so many mebibytes. */
  public static ProposedFix raiseMemory(
      Workload workload, String container, String limit, long least) {
    String raised =
        Math.max(least, (long) Math.ceil(ApiFields.quantity(limit) * 1.5 / (1 << 20))) + "Mi";
    Text text = Text.of("diagnosis.fix-memory", raised);
    return new ProposedFix(Fix.Action.RAISE_MEMORY, workload.resource(), text)
        .ofLimit(container, limit, raised);
  }

  /** To twice as much. */
  public static ProposedFix raiseCpu(Workload workload, String container, String limit) {
    String raised = Unit.CORES.shown(ApiFields.quantity(limit) * 2);
    Text text = Text.of("diagnosis.fix-cpu", limit, raised);
    return new ProposedFix(Fix.Action.RAISE_CPU, workload.resource(), text)
        .ofLimit(container, limit, raised);
  }

  private ProposedFix ofLimit(String limited, String limit, String raised) {
    container = limited;
    before = limit;
    after = raised;
    return this;
  }

  /** To a count that it never had, so that it is a suggestion. */
  public static ProposedFix addReplicas(Workload workload, long replicas) {
    Text text = Text.of("diagnosis.fix-replicas", workload, workload.desired(), replicas);
    return ofField(workload.resource(), "/spec/replicas", LongNode.valueOf(replicas), text);
  }

  /** Restores an autoscaler's earlier maximum if that was higher, or else adds half. */
  public static ProposedFix raiseMaximum(ApiObject scaler) {
    String field = "/spec/maxReplicas";
    JsonNode raised = LongNode.valueOf(Math.ceilDiv(scaler.number(field) * 3, 2));
    Text text = Text.of("diagnosis.fix-set", "spec.maxReplicas", scaler, raised.toString());
    return Writes.earlier(scaler, field).map(JsonNode::asLong).orElse(0L) > scaler.number(field)
        ? restore(scaler, field, raised)
        : ofField(scaler, field, raised, text);
  }

  public static ProposedFix growVolume(ApiObject claim) {
    return new ProposedFix(Fix.Action.GROW_VOLUME, claim, Text.of("diagnosis.fix-volume"));
  }

  public static ProposedFix raiseQuota(ApiObject quota, String resource, String limit) {
    ProposedFix fix =
        new ProposedFix(
            Fix.Action.RAISE_QUOTA, quota, Text.of("diagnosis.fix-quota", resource, limit));
    fix.field = "/spec/hard" + ApiFields.step(resource);
    fix.before = quota.text(fix.field);
    fix.after = limit;
    return fix;
  }

  public static ProposedFix delete(ApiObject object) {
    return new ProposedFix(Fix.Action.DELETE, object, Text.of("diagnosis.fix-delete"));
  }

  public static ProposedFix rerun(Workload job) {
    String cronJob = job.resource().owner().replace("CronJob/", "");
    return new ProposedFix(
        Fix.Action.RERUN,
        job.resource(),
        Text.of("diagnosis.fix-rerun", cronJob.isEmpty() ? job.resource().name() : cronJob));
  }

  /**
   * The change takes effect only in new pods, or the controller would wait minutes to try again.
   */
  public ProposedFix thenRestart(Workload workload) {
    boolean inItsNamespace = namespace.isEmpty() || namespace.equals(workload.namespace());
    if (action != Fix.Action.MANUAL && inItsNamespace && !workload.runsOnce()) {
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
        words.rendered(),
        title().rendered());
  }

  private Text title() {
    return switch (action) {
      case ROLL_BACK -> Text.of("fix-title.roll-back", object, toRevision);
      case SET_FIELD -> ownTitle.orElseGet(this::fieldTitle);
      case RESTART -> Text.of("fix-title.restart", object);
      case UNCORDON -> Text.of("fix-title.uncordon", ShortList.inWords(names, 3));
      case REMOVE_TAINT -> Text.of("fix-title.remove-taint", field);
      case RAISE_MEMORY -> Text.of("fix-title.raise-memory", object, after);
      case RAISE_CPU -> Text.of("fix-title.raise-cpu", object, after);
      case GROW_VOLUME -> Text.of("fix-title.grow-volume", object);
      case RAISE_QUOTA -> Text.of("fix-title.raise-quota", object, after);
      case DELETE -> Text.of("fix-title.delete", object);
      case RERUN -> Text.of("fix-title.rerun", object);
      case MANUAL -> Text.EMPTY;
    };
  }

  private Text fieldTitle() {
    if (field.equals("/spec/replicas")) {
      return Text.of("fix-title.scale", object, after);
    }
    String name = field.replaceFirst("(/[0-9]+)*$", "").replaceFirst(".*/", "").replace("~1", "/");
    return Text.of(known ? "fix-title.restore" : "fix-title.correct", name, object);
  }
}
