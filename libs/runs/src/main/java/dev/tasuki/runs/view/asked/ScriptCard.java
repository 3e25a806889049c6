package dev.tasuki.runs.view.asked;

import dev.tasuki.catalogue.script.PreviewFacts;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.type.VisibleText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A script with its variables, place and identity, in one language. Nothing is cut or masked, and
 * invisible characters are spelled out. Steps with the same code, as in a loop, share one card.
 */
public record ScriptCard(String title, List<Listing> listings) {
  private static final List<String> CODE = List.of("script", "interpreter", "probe");
  private static final List<String> VARIABLES = List.of("env", "secrets");
  private static final int MOST_TITLES = 2;
  private static final Pattern DETAIL = Pattern.compile("(?<=^|; )[a-z]+(?=: )");

  /** Lines that are shown in a fixed-width font. */
  public record Listing(String label, String text) {}

  public static List<ScriptCard> of(List<ShownScript> steps, Locale language) {
    Map<List<Object>, List<ShownScript>> byCode = new LinkedHashMap<>();
    for (ShownScript step : steps) {
      byCode.computeIfAbsent(List.of(step.action(), code(step)), _ -> new ArrayList<>()).add(step);
    }
    return byCode.values().stream().map(same -> card(same, language)).toList();
  }

  /** A step's inputs without the long ones that its card shows, if it has a card. */
  static SortedMap<String, Object> otherInputs(String action, Map<String, Object> input) {
    SortedMap<String, Object> other = new TreeMap<>(input);
    if (ScriptRules.applyTo(action)) {
      other
          .keySet()
          .removeIf(name ->
              CODE.contains(name)
                  || VARIABLES.contains(name)
                  || name.equals(RunScript.FILES)
                  || name.equals(ScriptFolder.KEY));
      if (PreviewFacts.of(action, input).isPresent()) {
        other.remove(RunScript.PREVIEW);
      }
      if (other.get("exitCodes") instanceof List<?> codes && Set.copyOf(codes).size() == 256) {
        other.put("exitCodes", "0-255");
      }
    }
    return other;
  }

  /** For a terminal. The margin keeps a line of the script from passing as one of Tasuki's. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(TerminalText.line(title)));
    for (Listing listing : listings) {
      lines.add("  " + listing.label());
      listing.text().lines().forEach(line -> lines.add("  │ " + line));
    }
    return lines;
  }

  static ScriptCode code(ShownScript step) {
    Function<String, Optional<String>> text =
        name -> Optional.ofNullable(step.input().get(name)).map(Object::toString);
    return new ScriptCode(
        text.apply("script").orElse(""),
        text.apply("interpreter"),
        text.apply("probe"),
        List.of(),
        List.of());
  }

  private static ScriptCard card(List<ShownScript> steps, Locale language) {
    ScriptCode code = code(steps.getFirst());
    Map<Text, String> texts = new LinkedHashMap<>();
    texts.put(
        code.isStrict()
            ? Text.of("asked.script.strict")
            : Text.of("asked.script.text", command(code.command())),
        code.script());
    code.probe()
        .ifPresent(
            probe -> texts.put(Text.of("asked.script.probe", command(code.probeCommand())), probe));

    List<List<String>> places = steps.stream().map(step -> place(step, language)).toList();
    List<List<String>> variables = steps.stream().map(step -> variables(step, language)).toList();
    texts.put(Text.of("asked.script.place"), String.join("\n", shared(places)));
    texts.put(Text.of("asked.script.variables"), String.join("\n", shared(variables)));
    String title = steps.getFirst().title();
    if (steps.size() > 1) {
      texts.put(Text.of("asked.script.each"), differences(steps, places, variables));
      List<String> titles = steps.stream().map(ShownScript::title).distinct().toList();
      Text named =
          titles.size() > MOST_TITLES
              ? Text.literal(title)
              : ShortList.inWords(titles, MOST_TITLES);
      title = Text.of("asked.script.steps", named, steps.size()).in(language);
    }
    return new ScriptCard(
        title,
        texts.entrySet().stream()
            .filter(one -> !one.getValue().isEmpty())
            .map(one -> listing(one.getKey(), one.getValue(), language))
            .toList());
  }

  private static String command(List<String> words) {
    return VisibleText.ofCode(String.join(" ", words));
  }

  /** Spells out invisible characters, and says so in the label. */
  public static Listing listing(Text label, String text, Locale language) {
    String visible = VisibleText.ofCode(text);
    return new Listing(
        (visible.equals(text) ? label : Text.of("asked.script.invisible", label)).in(language),
        visible);
  }

  private static List<String> shared(List<List<String>> lines) {
    List<String> shared = new ArrayList<>(lines.getFirst());
    lines.forEach(shared::retainAll);
    return shared;
  }

  /** One line for each step, with what the steps do not share. */
  private static String differences(
      List<ShownScript> steps, List<List<String>> places, List<List<String>> variables) {
    Set<String> shared = new HashSet<>(shared(places));
    shared.addAll(shared(variables));
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      lines.add(
          Stream.concat(places.get(i).stream(), variables.get(i).stream())
              .filter(line -> !shared.contains(line))
              .map(line -> " · " + line)
              .collect(Collectors.joining("", TerminalText.line(steps.get(i).title()), "")));
    }
    return String.join("\n", lines);
  }

  private static List<String> place(ShownScript step, Locale language) {
    // What the worker has found says more than the inputs from which it has found it.
    List<String> inputs =
        step.facts().isEmpty()
            ? List.of("runner", "host", "namespace", "workload", "pod", "container", "identity")
            : List.of("runner", "pod", "container");
    Map<String, Object> values = new LinkedHashMap<>();
    inputs.forEach(name -> values.compute(name, (_, _) -> step.input().get(name)));
    for (String fact : List.of(RunScript.PLACE, RunScript.IDENTITY)) {
      values.computeIfAbsent(fact, _ -> step.facts().get(fact));
    }
    List<String> lines = new ArrayList<>();
    values.forEach((name, value) ->
        lines.add(
            label(name, language)
                + ": "
                + pending(value, language).orElse(VisibleText.of(value.toString()))));
    ScriptFolder.among(step.input()).ifPresent(it -> lines.add(it.inWords().in(language)));
    // A worker reports them as one text, such as the image or the working directory.
    if (step.facts().get(RunScript.DETAILS) instanceof String details && !details.isEmpty()) {
      lines.add(
          DETAIL.matcher(VisibleText.of(details)).replaceAll(it -> label(it.group(), language)));
    }
    return lines;
  }

  private static String label(String name, Locale language) {
    return Text.exists("asked.script.place." + name)
        ? Text.of("asked.script.place." + name).in(language)
        : name;
  }

  private static List<String> variables(ShownScript step, Locale language) {
    List<String> lines = new ArrayList<>();
    for (String input : VARIABLES) {
      if (step.input().get(input) instanceof Map<?, ?> values) {
        values.forEach((name, value) -> {
          String line = name + "=" + pending(value, language).orElse(Json.write(value.toString()));
          lines.add(input.equals("env") ? line : Text.of("asked.script.secret", line).in(language));
        });
      }
    }
    if (step.input().get(RunScript.FILES) instanceof Map<?, ?> files) {
      files.forEach((name, value) -> lines.add(name + "=" + file(value, language)));
    }
    return lines;
  }

  private static String file(Object value, Locale language) {
    return FileReference.parse(value)
        .map(file -> Text.of("asked.script.file", file.inWords()).in(language))
        .or(() -> pending(value, language))
        .orElse(Json.write(value.toString()));
  }

  private static Optional<String> pending(Object value, Locale language) {
    return ShownScript.templateOf(value)
        .map(template -> Text.of("asked.script.pending", VisibleText.of(template)).in(language));
  }
}
