package dev.tasuki.runbook.draft.command;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kubectl lines that change something, each with the read that waits for its effect. */
final class KubectlChanges {
  private static final Pattern TAINT = Pattern.compile("([^=:]+)(?:=([^:]*))?:([A-Za-z]+)(-?)");
  private static final Pattern RESOURCE = Pattern.compile("(cpu|memory)=(.+)");
  private static final String ROLLOUT_TIME = "10m";
  private static final String LONGEST_DELETION = "4m";

  private final Draft draft;
  private final ShellSettings settings;
  private final KubectlReads reads;

  /**
   * The cordons and taints that earlier steps set. The uncordon and untaint actions remove only
   * these.
   */
  private final Set<List<Object>> own = new HashSet<>();

  KubectlChanges(Draft draft, ShellSettings settings, KubectlReads reads) {
    this.draft = draft;
    this.settings = settings;
    this.reads = reads;
  }

  /** Call it once a line is understood in full. */
  void remember(List<DraftStep> steps) {
    steps.forEach(step -> own.add(step.call()));
  }

  private static String node(KubectlArguments arguments) {
    return arguments.word().replaceFirst("^(no|nodes?)/", "");
  }

  List<DraftStep> cordon(KubectlArguments arguments) {
    return List.of(reads.step("cordon", "kubernetes.cordon", map("node", node(arguments))));
  }

  List<DraftStep> uncordon(KubectlArguments arguments) {
    String node = node(arguments);
    Map<String, Object> with = map("node", node);
    if (settings.exact()) {
      // The action kubernetes.uncordon takes back only a cordon of the same run.
      return List.of(unset("uncordon", map("kind", "Node", "name", node), "/spec/unschedulable"));
    }
    requireOwn("kubernetes.cordon", with);
    return List.of(reads.step("uncordon", "kubernetes.uncordon", with));
  }

  /** Takes a switch back, whoever has set it. */
  private DraftStep unset(String id, Map<String, Object> object, String field) {
    return reads
        .step(id, "kubernetes.set-field", object)
        .input("field", field)
        .input("from", "true")
        .input("to", "");
  }

  private List<DraftStep> rolledOut(DraftStep change, KubectlObject object) {
    return settings.exact() || !object.isWorkload()
        ? List.of(change)
        : List.of(change, reads.rolledOut(object, ROLLOUT_TIME));
  }

  private void requireOwn(String action, Map<String, Object> with) {
    if (!own.contains(List.<Object>of(action, with))) {
      throw new NotUnderstoodException("draft.why.foreign", action);
    }
  }

  List<DraftStep> drain(KubectlArguments arguments) {
    String node = node(arguments);
    Map<String, Object> with = map("node", node);
    // The action always leaves the pods of DaemonSets alone, whereas kubectl refuses by default.
    if (!arguments.isOn("ignore-daemonsets") && settings.exact()) {
      throw new NotUnderstoodException("draft.why.missing", "--ignore-daemonsets");
    }
    if (arguments.isOn("delete-emptydir-data") || arguments.isOn("delete-local-data")) {
      with.put("deleteEmptyDir", true);
    }
    if (arguments.isOn("force")) {
      with.put("force", true);
    }
    gracePeriod(arguments).ifPresent(time -> with.put("gracePeriod", time));
    arguments.duration("timeout").ifPresent(time -> with.put("within", time));
    DraftStep cordon = reads.step("cordon", "kubernetes.cordon", map("node", node));
    DraftStep drain = reads.step("drain", "kubernetes.drain-node", with);
    if (settings.exact()) {
      return List.of(cordon, drain);
    }
    return List.of(
        cordon,
        drain,
        new DraftStep()
            .set("assert", new DraftStep.Condition("size(steps." + drain.id() + ".blocked) == 0"))
            .set("message", draft.text("draft.assert.drained", node))
            .set("on-failure", "hold"),
        reads
            .step("drained", "kubernetes.get", map("kind", "Node", "name", node))
            .until("result.unschedulable", "1m"));
  }

  private static Optional<String> gracePeriod(KubectlArguments arguments) {
    Optional<String> seconds = arguments.option("grace-period").filter(one -> !one.equals("-1"));
    if (seconds.isPresent() && !seconds.get().matches("[0-9]{1,6}")) {
      throw new NotUnderstoodException("draft.why.option", "--grace-period=" + seconds.get());
    }
    return seconds.map(one -> one + "s");
  }

  List<DraftStep> taint(KubectlArguments arguments) {
    KubectlObject node = KubectlObject.take(arguments, settings).named();
    String written = arguments.word();
    Matcher taint = TAINT.matcher(written);
    if (!node.kind().kind().equals("Node") || !taint.matches()) {
      throw new NotUnderstoodException("draft.why.option", written);
    }
    String value = taint.group(2) == null ? "" : taint.group(2);
    Map<String, Object> with =
        map("node", node.name(), "key", taint.group(1), "value", value, "effect", taint.group(3));
    if (taint.group(4).isEmpty()) {
      return List.of(reads.step("taint", "kubernetes.taint-node", with));
    }
    requireOwn("kubernetes.taint-node", with);
    return List.of(reads.step("untaint", "kubernetes.untaint-node", with));
  }

  List<DraftStep> scale(KubectlArguments arguments) {
    KubectlObject object = KubectlObject.take(arguments, settings).named();
    Map<String, Object> with =
        object.toChange("replicas", draft.parameters().number(arguments.required("replicas")));
    arguments
        .option("current-replicas")
        .ifPresent(from -> with.put("from", draft.parameters().number(from)));
    return rolledOut(reads.step("scale", "kubernetes.scale", with), object);
  }

  List<DraftStep> rollout(KubectlArguments arguments) {
    String op = arguments.word();
    if (!op.matches("status|restart|undo|pause|resume")) {
      throw new NotUnderstoodException(
          "draft.why.command", "kubectl " + String.join(" ", "rollout", op));
    }
    KubectlObject object = KubectlObject.take(arguments, settings).named();
    if (op.equals("status")) {
      return List.of(reads.rolledOut(object, arguments.duration("timeout").orElse(ROLLOUT_TIME)));
    }
    if (op.equals("resume") && settings.exact()) {
      // The action kubernetes.rollout resumes only what the same run has paused.
      return List.of(unset(op, object.toChange(), "/spec/paused"));
    }
    Map<String, Object> with = map("op", op);
    with.putAll(object.toChange());
    if (op.equals("undo")) {
      arguments
          .option("to-revision")
          .ifPresent(to -> with.put("toRevision", draft.parameters().number(to)));
    }
    DraftStep change = reads.step(op, "kubernetes.rollout", with);
    return op.equals("pause") ? List.of(change) : rolledOut(change, object);
  }

  List<DraftStep> setResources(KubectlArguments arguments) {
    String what = arguments.word();
    if (!what.equals("resources")) {
      throw new NotUnderstoodException(
          "draft.why.command", "kubectl " + String.join(" ", "set", what));
    }
    KubectlObject object = KubectlObject.take(arguments, settings).named();
    String container =
        arguments.option("container").orElseGet(() -> arguments.required("containers"));
    Map<String, Object> with = object.toChange("container", container);
    for (Map.Entry<String, String> side :
        List.of(Map.entry("requests", "Request"), Map.entry("limits", "Limit"))) {
      for (String one :
          arguments
              .option(side.getKey())
              .map(all -> List.of(all.split(",", -1)))
              .orElse(List.of())) {
        Matcher resource = RESOURCE.matcher(one);
        // To kubectl, 0 takes the value away.
        if (!resource.matches() || resource.group(2).equals("0")) {
          throw new NotUnderstoodException("draft.why.option", one);
        }
        with.put(resource.group(1) + side.getValue(), resource.group(2));
      }
    }
    return rolledOut(reads.step("setResources", "kubernetes.set-resources", with), object);
  }

  List<DraftStep> patch(KubectlArguments arguments) {
    KubectlObject object = KubectlObject.take(arguments, settings).named();
    String type = arguments.option("type").orElse("strategic");
    if (!type.matches("merge|strategic")) {
      throw new NotUnderstoodException("draft.why.option", "--type=" + type);
    }
    Object patch = JsonArgument.read(arguments.required("patch"));
    if (type.equals("strategic") && needsStrategy(patch)) {
      throw new NotUnderstoodException("draft.why.strategic");
    }
    DraftStep change =
        reads.step(
            "patch" + object.kind().kind(),
            "kubernetes.patch",
            object.toChange("patch", patch, "subresource", arguments.text("subresource")));
    return rolledOut(change, object);
  }

  /** Without lists and directives a strategic patch is a merge patch. */
  private static boolean needsStrategy(Object patch) {
    return patch instanceof List
        || (patch instanceof Map<?, ?> map
            && map.entrySet().stream()
                .anyMatch(one ->
                    one.getKey().toString().startsWith("$") || needsStrategy(one.getValue())));
  }

  /** Labels or annotations. */
  List<DraftStep> metadata(KubectlArguments arguments, String which) {
    KubectlObject object = KubectlObject.take(arguments, settings).named();
    Map<String, Object> pairs = new LinkedHashMap<>();
    List<String> written = new ArrayList<>(List.of(arguments.word()));
    written.addAll(arguments.rest());
    for (String pair : written) {
      int sign = pair.indexOf('=');
      if (sign < 1) {
        throw new NotUnderstoodException("draft.why.option", pair);
      }
      pairs.put(pair.substring(0, sign), pair.substring(sign + 1));
    }
    boolean overwrites = arguments.isOn("overwrite");
    if (!overwrites && settings.exact()) {
      return List.of(newLabel(object, which, pairs));
    }
    Map<String, Object> with = object.toChange("patch", map("metadata", map(which, pairs)));
    DraftStep change = reads.step(which, "kubernetes.patch", with);
    return List.of(overwrites ? change : change.decide(draft.text("draft.todo.overwrite")));
  }

  /** Like kubectl, the action refuses if the label has another value already. */
  private DraftStep newLabel(KubectlObject object, String which, Map<String, Object> pairs) {
    if (!which.equals("labels") || pairs.size() > 1) {
      throw new NotUnderstoodException("draft.why.missing", "--overwrite");
    }
    Map.Entry<String, Object> label = pairs.entrySet().iterator().next();
    String key = label.getKey().replace("~", "~0").replace("/", "~1");
    return reads
        .step("label", "kubernetes.set-field", object.toChange("field", "/metadata/labels/" + key))
        .input("from", "")
        .input("to", Json.write(label.getValue()));
  }

  /** The approval binds the object, since nothing may read its UID before. */
  private List<DraftStep> deleteApproved(KubectlObject object, KubectlArguments arguments) {
    String kind = object.kind().kind();
    boolean mayBeGone = arguments.isOn("ignore-not-found");
    String within = arguments.duration("timeout").orElse(LONGEST_DELETION);
    DraftStep change =
        reads.step(
            "delete" + kind,
            "kubernetes.delete",
            object.toChange(
                "propagation", arguments.text("cascade"),
                "gracePeriod", gracePeriod(arguments).orElse(""),
                "within", within));
    DraftStep gone =
        new DraftStep()
            .set("assert", new DraftStep.Condition("steps." + change.id() + ".gone"))
            .set("message", draft.text("draft.assert.gone", kind, object.name()))
            .set("on-failure", "hold");
    if (!object.kind().risk("delete").atLeast(Risk.IRREVERSIBLE)) {
      return List.of(change, gone);
    }
    DraftStep before =
        mayBeGone
            ? reads.step(
                kind + "Before",
                "kubernetes.list",
                object.all().toRead("fields", "metadata.name=" + object.name()))
            : reads.step(kind + "Before", "kubernetes.get", object.toRead());
    return List.of(
        before.set("evidence", draft.text("draft.evidence.deleted", kind)), change, gone);
  }

  List<DraftStep> delete(KubectlArguments arguments) {
    KubectlObject object = KubectlObject.take(arguments, settings).named();
    if (settings.exact()) {
      return deleteApproved(object, arguments);
    }
    DraftStep before =
        reads
            .step(object.kind().kind() + "Before", "kubernetes.get", object.toRead())
            .set("evidence", draft.text("draft.evidence.deleted", object.kind().kind()));
    String uid = "steps." + before.id() + (object.isFlat() ? ".uid" : ".metadata.uid");
    Optional<String> grace = gracePeriod(arguments);
    DraftStep change;
    if (arguments.isOn("force")) {
      if (!object.kind().kind().equals("Pod") || !grace.orElse("0s").equals("0s")) {
        throw new NotUnderstoodException("draft.why.option", "--force");
      }
      change =
          reads.step(
              "forceDeletePod",
              "kubernetes.force-delete-pod",
              map("namespace", object.namespace(), "pod", object.name(), "uid", DraftText.of(uid)));
    } else {
      change =
          reads.step(
              "delete" + object.kind().kind(),
              "kubernetes.delete",
              object.toChange(
                  "uid", DraftText.of(uid),
                  "propagation", arguments.text("cascade"),
                  "gracePeriod", grace.orElse("")));
    }
    String within = arguments.duration("timeout").orElse("5m");
    DraftStep gone =
        reads
            .step(
                "gone",
                "kubernetes.wait",
                object.toRead("uid", DraftText.of(uid), "gone", true, "within", within))
            .until("result.uid != " + uid, within);
    return List.of(before, change, gone);
  }
}
