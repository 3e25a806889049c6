package dev.tasuki.runbook.draft.command;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kubectl lines that change nothing. */
record KubectlReads(Draft draft, ShellSettings settings) {
  private static final Pattern AWAITED =
      Pattern.compile("condition=([A-Za-z]+)(?:=(\\w+))?|jsonpath=\\{\\.([\\w.]+)}=(.+)");

  List<DraftStep> get(KubectlArguments arguments) {
    Optional<String> raw = arguments.option("raw");
    if (raw.isPresent()) {
      if (!raw.get().matches("/(readyz|livez)(\\?verbose)?")) {
        throw new NotUnderstoodException("draft.why.option", "--raw=" + raw.get());
      }
      String endpoint = raw.get().replaceAll("/|\\?.*", "");
      return List.of(step("health", "kubernetes.health", map("endpoint", endpoint)));
    }
    KubectlObject object = KubectlObject.take(arguments, settings);
    DraftStep read = read(object, arguments);
    arguments.option("no-headers");
    if (!settings.exact()) {
      // These only lay out what is read.
      List.of("show-labels", "sort-by", "label-columns").forEach(arguments::option);
    }
    String output = (arguments.text("output") + " " + arguments.text("template")).strip();
    if (settings.exact() && !output.matches(object.isFlat() ? "|wide" : "|wide|yaml|json")) {
      // The answer for a common kind has only its main fields.
      throw new NotUnderstoodException("draft.why.option", "-o " + output);
    }
    if (!output.matches("|wide|yaml|json|name")) {
      read.decide(draft.text("draft.todo.filter", "-o " + output));
    }
    return List.of(read);
  }

  private DraftStep read(KubectlObject object, KubectlArguments arguments) {
    if (object.kind().kind().equals("Secret")) {
      throw new NotUnderstoodException("draft.why.secret");
    }
    if (!object.name().isEmpty()) {
      return step(object.kind().kind(), "kubernetes.get", object.toRead());
    }
    return step(
        object.kind().resource(),
        "kubernetes.list",
        object.toRead(
            "selector", arguments.text("selector"), "fields", arguments.text("field-selector")));
  }

  List<DraftStep> describe(KubectlArguments arguments) {
    KubectlObject object = KubectlObject.take(arguments, settings);
    return List.of(
        read(object, arguments),
        step(object.kind().kind() + "Events", "kubernetes.events", object.toChange()));
  }

  List<DraftStep> events(KubectlArguments arguments) {
    Map<String, Object> with = map("namespace", KubectlObject.namespace(arguments, settings, true));
    Optional<String> about = arguments.option("for");
    if (about.isPresent()) {
      String[] parts = about.get().split("/", 2);
      with.putAll(
          map(
              "kind",
              KubectlObject.kind(parts[0]).kind(),
              "name",
              parts.length > 1 ? parts[1] : ""));
    }
    String types = arguments.text("types");
    if (types.equalsIgnoreCase("warning")) {
      with.put("warnings", true);
    } else if (!types.isEmpty()) {
      throw new NotUnderstoodException("draft.why.option", "--types=" + types);
    }
    return List.of(step("events", "kubernetes.events", with));
  }

  List<DraftStep> logs(KubectlArguments arguments) {
    String selector = arguments.text("selector");
    String pod = selector.isEmpty() ? arguments.word().replaceFirst("^(po|pods?)/", "") : "";
    if (pod.contains("/")) {
      throw new NotUnderstoodException("draft.why.option", pod);
    }
    String container =
        arguments.option("container").orElseGet(() -> arguments.hasWord() ? arguments.word() : "");
    arguments.option("all-containers");
    if (!settings.exact()) {
      arguments.option("timestamps");
    }
    Optional<String> tail = arguments.option("tail").filter(lines -> !lines.equals("-1"));
    Map<String, Object> with =
        map(
            "namespace",
            KubectlObject.namespace(arguments, settings, false),
            "pod",
            pod,
            "selector",
            selector,
            "container",
            container,
            "since",
            arguments.duration("since").orElse("7d"),
            "lines",
            tail.map(draft.parameters()::number).orElse(500));
    if (arguments.isOn("previous")) {
      with.put("previous", true);
    }
    DraftStep step = step("logs", "kubernetes.logs", with);
    return List.of(tail.isPresent() ? step : step.comment(draft.text("draft.note.logs")));
  }

  List<DraftStep> top(KubectlArguments arguments) {
    KubectlObject object = KubectlObject.take(arguments, settings);
    if (!object.name().isEmpty()) {
      throw new NotUnderstoodException("draft.why.option", object.name());
    }
    Map<String, Object> with =
        map(
            "of",
            object.kind().resource(),
            "namespace",
            object.namespace(),
            "selector",
            arguments.text("selector"));
    if (arguments.text("sort-by").equals("memory")) {
      with.put("byMemory", true);
    }
    arguments.option("no-headers");
    return List.of(step("top", "kubernetes.top", with));
  }

  List<DraftStep> waitFor(KubectlArguments arguments) {
    KubectlObject object = KubectlObject.take(arguments, settings).named();
    String awaited = arguments.required("for");
    String within = arguments.duration("timeout").orElse("30s");
    Matcher parts = AWAITED.matcher(awaited);
    List<Object> more = new ArrayList<>(List.of("within", within));
    if (awaited.equals("delete")) {
      more.addAll(List.of("gone", true));
    } else if (!parts.matches()) {
      throw new NotUnderstoodException("draft.why.option", "--for=" + awaited);
    } else if (parts.group(1) == null) {
      more.addAll(List.of("field", parts.group(3), "value", parts.group(4)));
    } else {
      // kubectl compares these without regard to case; Kubernetes writes them with a capital.
      String value = parts.group(2) == null ? "" : capital(parts.group(2));
      more.addAll(List.of("condition", capital(parts.group(1)), "value", value));
    }
    return List.of(
        step("waitFor" + object.kind().kind(), "kubernetes.wait", object.toRead(more.toArray()))
            .until(awaited.equals("delete") ? "result.uid == \"\"" : "result.uid != \"\"", within));
  }

  private static String capital(String word) {
    return Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }

  DraftStep rolledOut(KubectlObject workload, String within) {
    return step("rolledOut", "kubernetes.rollout-status", workload.toChange())
        .until("result.done", within)
        .set("give-up", new DraftStep.Condition("result.failed"));
  }

  DraftStep step(String id, String action, Map<String, Object> with) {
    return DraftStep.action(draft.id(id), action, with);
  }
}
