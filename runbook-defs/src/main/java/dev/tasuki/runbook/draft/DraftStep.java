package dev.tasuki.runbook.draft;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.StandardCatalogue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A step of a draft runbook, with the comments and open decisions written above it. */
public final class DraftStep {
  static final String TASK = "people.task";
  static final String SCRIPT = "script.run";

  final Map<String, Object> keys = new LinkedHashMap<>();
  final List<String> comments = new ArrayList<>();
  final List<String> decisions = new ArrayList<>();

  /** The number of the command that it came from; 0 if it came from none. */
  int origin;

  /** An expression that is written without {@code ${}}. */
  public record Condition(String text) {}

  /** A text that is no template, such as a script. */
  public record Verbatim(String text) {}

  /** Names and values, one after the other; a value that is an empty text is left out. */
  public static Map<String, Object> map(Object... namesAndValues) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      if (!"".equals(namesAndValues[i + 1])) {
        map.put((String) namesAndValues[i], namesAndValues[i + 1]);
      }
    }
    return map;
  }

  public static DraftStep action(String id, String action, Map<String, Object> with) {
    return new DraftStep().set("id", id).set("action", action).set("with", with);
  }

  public DraftStep set(String key, Object value) {
    keys.put(key, value);
    return this;
  }

  public void remove(String key) {
    keys.remove(key);
  }

  public DraftStep input(String name, Object value) {
    Map<String, Object> with = with();
    with.put(name, value);
    return set("with", with);
  }

  public DraftStep until(String condition, String within) {
    return set("until", new Condition(condition)).set("within", within);
  }

  /** Marks something that a person has to decide. */
  public DraftStep decide(String what) {
    decisions.add(what);
    return this;
  }

  public boolean hasDecisions() {
    return !decisions.isEmpty();
  }

  public DraftStep comment(String text) {
    comments.add(text);
    return this;
  }

  /** Puts these above all comments that it has. */
  public void commentFirst(List<String> texts) {
    comments.addAll(0, texts);
  }

  public String id() {
    return String.valueOf(keys.getOrDefault("id", ""));
  }

  /** Its action and inputs, to compare it with another. */
  public List<Object> call() {
    return List.of(keys.getOrDefault("action", ""), with());
  }

  public boolean finishes() {
    return keys.containsKey("finish");
  }

  public boolean isScript() {
    return SCRIPT.equals(keys.get("action"));
  }

  /** Whether it is an action with this prefix, or a script that calls this program. */
  boolean reaches(String actionPrefix, Pattern program) {
    return with().get("script") instanceof Verbatim script
        ? !with().containsKey("host") && program.matcher(script.text()).find()
        : String.valueOf(keys.get("action")).startsWith(actionPrefix);
  }

  boolean isTask() {
    return TASK.equals(keys.get("action"));
  }

  /** Whether it is an action other than a task, and changes something. */
  public boolean changes() {
    return !isTask() && facts().filter(facts -> facts.risk().changes()).isPresent();
  }

  boolean waits() {
    return keys.containsKey("until") || with().containsKey("waiter");
  }

  public Map<String, Object> with() {
    Map<String, Object> with = new LinkedHashMap<>();
    if (keys.get("with") instanceof Map<?, ?> given) {
      given.forEach((name, value) -> with.put(name.toString(), value));
    }
    return with;
  }

  /** Empty also for a call that the catalogue refuses; the checker says why. */
  public Optional<ContractFacts> facts() {
    return StandardCatalogue.get()
        .find(String.valueOf(keys.get("action")))
        .map(contract -> contract.choose(new TreeMap<>(with())))
        .filter(ContractFacts.class::isInstance)
        .map(ContractFacts.class::cast);
  }

  /** The key {@code steps} with these steps, as a runbook has it. */
  public static String yaml(List<DraftStep> steps) {
    DraftYaml yaml = new DraftYaml();
    yaml.entry("", "steps", steps);
    return yaml.text();
  }

  /** All steps in a tree of maps, lists and steps, in the order of the file. */
  public static Stream<DraftStep> in(Object tree) {
    return switch (tree) {
      case DraftStep step -> Stream.concat(Stream.of(step), in(step.keys));
      case Map<?, ?> map -> map.values().stream().flatMap(DraftStep::in);
      case List<?> list -> list.stream().flatMap(DraftStep::in);
      default -> Stream.empty();
    };
  }
}
