package dev.tasuki.runbook.draft;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A draft as the text of a runbook, and the way back from a problem in it to its cause. */
public final class WrittenDraft {
  private static final Pattern PARAMETER = Pattern.compile("\\bparams\\.(\\w+)");

  private final Draft draft;
  private final DraftYaml yaml = new DraftYaml();
  private final TreeMap<Integer, String> parameterLines = new TreeMap<>();
  private final List<DraftStep> all;
  private final String text;

  /**
   * Writes it.
   *
   * @param source name of the imported file
   */
  public WrittenDraft(Draft draft, DraftBody body, String id, String source) {
    this.draft = draft;
    List<DraftStep> steps = new ArrayList<>(body.steps());

    all = DraftStep.in(steps).toList();
    boolean cluster = !onCluster().isEmpty();
    String target = cluster ? "cluster" : inAccount().isEmpty() ? "none" : "account";
    markUnverified();
    if (draft.head().needsReview()) {
      // Many scripts may repeat one line, such as that of a credential, which needs one TODO.
      Set<String> said = new HashSet<>();
      all.forEach(step -> step.decisions.removeIf(one -> !said.add(one)));
    }
    yaml.comment("", draft.text("draft.head", DraftText.line(source, 200)));
    if (!draft.head().needsReview()) {
      yaml.decision("", draft.text("draft.todo.top", draft.owner()));
    }
    body.decisions().forEach(one -> yaml.decision("", one));
    onlyTarget(cluster ? onCluster() : inAccount()).ifPresent(one -> yaml.decision("", one));
    if (scripts() > 0) {
      yaml.comment("", draft.text("draft.note.scripts"));
    }
    if (all.stream().anyMatch(step -> step.isScript() && !step.with().containsKey("host"))) {
      boolean local = draft.runner().equals(Draft.LOCAL_RUNNER);
      yaml.comment(
          "",
          local ? draft.text("draft.note.local") : draft.text("draft.note.runner", draft.runner()));
    }
    draft.head().leftOut().forEach(one -> yaml.comment("", one));
    yaml.entry("", "runbook", id);
    if (draft.head().needsReview()) {
      yaml.decision("", draft.text("draft.todo.review"));
      yaml.entry("", "draft", true);
    }
    yaml.entry("", "title", body.title().isBlank() ? id : prose(body.title(), 100));

    if (!draft.head().needsReview()) {
      yaml.entry("", "category", "imported");
    }
    yaml.entry("", "owner", draft.owner());
    if (!body.summary().isBlank()) {
      yaml.entry("", "summary", prose(body.summary(), 500));
    }
    draft.head().write(yaml, draft, id, target);
    // Only a disruptive step gets the id as its lock by default.
    if (all.stream().anyMatch(step -> step.keys.containsKey("gate"))) {
      yaml.entry("", "lock", id);
    }
    DraftYaml simulation = new DraftYaml();
    simulation.entry("", "steps", steps);
    String uses = simulation.text().replaceAll("(?m)^\\x20*#\\x20(?!.*\\$\\{params).*$", "");
    Set<String> numbers = parameters(uses);
    yaml.entry("", "steps", steps);
    if (!body.after().isEmpty()) {
      yaml.line("");
      body.after().forEach(one -> yaml.comment("", one));
    }
    String written = yaml.text();
    for (String name : numbers) {
      written = written.replace("${int(params." + name + ")}", "${params." + name + "}");
    }
    text = written;
  }

  private static String prose(String text, int most) {
    return DraftText.line(DraftText.masked(text), most);
  }

  private List<DraftStep> onCluster() {
    return all.stream()
        .filter(step -> step.reaches("kubernetes.", DraftScript.CLUSTER_TOOL))
        .toList();
  }

  private List<DraftStep> inAccount() {
    return all.stream().filter(step -> step.reaches("aws.", DraftScript.ACCOUNT_TOOL)).toList();
  }

  /** A script is verified by its exit code. */
  private static boolean disrupts(DraftStep step) {
    return !step.isScript()
        && step.facts().filter(facts -> facts.risk().atLeast(Risk.DISRUPTIVE)).isPresent();
  }

  /** The checker accepts any later wait as verifying a change, so the author is asked to decide. */
  private void markUnverified() {
    Optional<DraftStep> open = Optional.empty();
    for (DraftStep step : all) {
      if (step.changes()) {
        open.ifPresent(change -> waive(change));
        open = Optional.of(step).filter(WrittenDraft::disrupts);
      } else if (step.waits()) {
        open = Optional.empty();
      }
    }
    open.ifPresent(change -> waive(change));
  }

  private void waive(DraftStep change) {
    change
        .set("verify", map("none", draft.text("draft.verify.open")))
        .decide(draft.text("draft.todo.verify"));
  }

  /** If all work on one named cluster or account, that is the run's target, and no parameter. */
  private Optional<String> onlyTarget(List<DraftStep> actions) {
    List<Object> targets =
        actions.stream().map(step -> step.keys.getOrDefault("target", "")).distinct().toList();
    if (targets.size() != 1) {
      return Optional.empty();
    }
    return DraftText.whole(targets.getFirst().toString())
        .map(expression -> draft.parameters().byName.get(expression.replace("params.", "")))
        .map(definition -> {
          all.forEach(step -> step.keys.remove("target", targets.getFirst()));
          return draft.text("draft.todo.target", definition.getOrDefault("description", ""));
        });
  }

  /**
   * Writes the parameters that are used. Returns those that are used only as numbers, and so get a
   * numeric type.
   */
  private Set<String> parameters(String uses) {
    Set<String> read = new HashSet<>(draft.parameters().always);
    PARAMETER.matcher(uses).results().forEach(one -> read.add(one.group(1)));
    Set<String> numbers = new HashSet<>();
    for (Map.Entry<String, Map<String, Object>> one : draft.parameters().byName.entrySet()) {
      String name = one.getKey();
      if (!read.contains(name)) {
        continue;
      }
      if (parameterLines.isEmpty()) {
        yaml.line("parameters:");
      }
      Map<String, Object> definition = new LinkedHashMap<>(one.getValue());
      String refusal = draft.objections.unbounded.get(name);
      String pattern = draft.objections.withoutPattern.get(name);
      if (pattern != null) {
        definition.remove("pattern");
        yaml.decision("  ", draft.text("draft.todo.pattern", pattern));
      }
      if (refusal != null) {
        definition.keySet().retainAll(Set.of("type", "of"));
        yaml.decision("  ", draft.text("draft.todo.parameter", refusal));
      }
      if (uses.contains("${int(params." + name + ")}")
          && !draft.parameters().always.contains(name)
          && !uses.contains("\"${params." + name + "}\"")
          && Set.of("type", "description", "default").containsAll(definition.keySet())
          && definition.getOrDefault("default", "0").toString().matches("[0-9]{1,18}")) {
        numbers.add(name);
        definition.put("type", "int");
        definition.computeIfPresent("default", (_, value) -> Long.valueOf(value.toString()));
      }
      parameterLines.put(yaml.nextLine(), name);
      yaml.entry("  ", name, definition);
    }
    return numbers;
  }

  public String text() {
    return text;
  }

  public long actions() {
    return all.stream()
            .filter(step -> step.keys.containsKey("action"))
            .filter(step -> !String.valueOf(step.keys.get("action")).startsWith("script."))
            .count()
        - tasks();
  }

  public long scripts() {
    return all.stream().filter(DraftStep::isScript).count();
  }

  public long tasks() {
    return all.stream().filter(DraftStep::isTask).count();
  }

  /** The parts of the source that no step shows. */
  public List<String> leftOut() {
    return draft.head().leftOut();
  }

  /** The open decisions, by their line. */
  public Map<Integer, String> decisions() {
    return Collections.unmodifiableMap(yaml.decisions);
  }

  /** Notes an error of this text for the next draft; false if that would come out the same. */
  public boolean learn(Problem error) {
    CheckerObjections objections = draft.objections;

    String why = error.text().in(draft.language());
    Optional<DraftStep> step = yaml.stepAt(error.place().line());
    if (step.isEmpty()) {
      Map.Entry<Integer, String> parameter = parameterLines.floorEntry(error.place().line());
      if (parameter == null) {
        return false;
      }
      String name = parameter.getValue();
      boolean patterned =
          draft.parameters().byName.getOrDefault(name, Map.of()).containsKey("pattern");
      return (patterned && objections.withoutPattern.putIfAbsent(name, why) == null)
          || objections.unbounded.putIfAbsent(name, why) == null;
    }
    if (error.code() == RunbookError.FILE_UNPINNED && objections.unbound.add(step.get().origin)) {
      return true;
    }
    return step.get().isTask()
        ? objections.unfilled.add(step.get().origin)
        : objections.refused.putIfAbsent(step.get().origin, why) == null;
  }
}
