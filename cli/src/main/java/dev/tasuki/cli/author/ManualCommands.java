package dev.tasuki.cli.author;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.runs.view.asked.ShownScript;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a person types for an action, quoted for a shell. What only a run would know stands as a
 * name in angle brackets.
 */
final class ManualCommands {
  /** What the catalogue writes for the parameters of an AWS call. */
  private static final String AWS_PARAMS = " --cli-input-json PARAMS";

  private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");
  private static final Pattern CODE = Pattern.compile("\\$\\{([^}]*)}");

  /** An option without a value asks for nothing. */
  private static final Pattern EMPTY = Pattern.compile(" --[a-z-]+[= ]''(?= |$)");

  /**
   * A line of the catalogue, filled in.
   *
   * @param typed whether it is a command; the others say in words what to do
   */
  record Line(String text, boolean typed) {}

  private final Locale language;
  private final Catalogue catalogue;
  private final Bindings bindings;

  ManualCommands(Locale language, Catalogue catalogue, Bindings bindings) {
    this.language = language;
    this.catalogue = catalogue;
    this.bindings = bindings;
  }

  ActionContract<?, ?> contract(String action) {
    return catalogue
        .find(action)
        .orElseThrow(() -> new IllegalStateException("no contract of " + action));
  }

  /** Empty where no command line does it. */
  List<Line> of(Step.Action step) {
    List<Line> lines = new ArrayList<>(lines(contract(step.action()), step.with()));
    if (ScriptRules.applyTo(step.action())) {
      // As comments, because the script must not run on the machine into which this is pasted.
      ShownScript script =
          new ShownScript(
              step.name(),
              step.action(),
              WrittenScript.shown(step.with(), template -> Optional.of(value(template))),
              new TreeMap<>());
      ScriptCard.of(List.of(script), language).getFirst().lines().stream()
          .skip(1)
          .forEach(line -> lines.add(new Line(line, false)));
    }
    return lines;
  }

  private List<Line> lines(ActionContract<?, ?> contract, SortedMap<String, Object> with) {
    SortedMap<String, Object> input = input(contract, with);
    List<String> manual =
        contract.choose(with) instanceof ContractFacts facts ? facts.manual() : contract.manual();
    if (contract.choose(with) instanceof ContractFacts facts && facts.own()) {
      if (manual.isEmpty()) {
        String summary = DeclaredAction.text(contract, contract.summary()).in(language);
        return List.of(
            new Line(
                Text.of("cli.manual.own", contract.name(), written(with), summary).in(language),
                false));
      }
      // An optional input that is left out must not turn the other values into placeholders.
      facts.schema().inputs().forEach(field -> input.putIfAbsent(field.name(), ""));
    }
    return manual.stream()
        .map(line ->
            line.matches("(?s)[a-z./].*")
                ? new Line(filled(line, input, with), true)
                : new Line(filled(Text.ofContract(line).in(language), input, with), false))
        .toList();
  }

  private String filled(
      String manual, SortedMap<String, Object> input, SortedMap<String, Object> with) {
    String line = EMPTY.matcher(command(manual, input)).replaceAll("");
    if (manual.endsWith(HttpRequest.VALUES)) {
      SortedMap<String, Object> values = new TreeMap<>(with);
      values.keySet().retainAll(List.of("params", "query", "headers", "body"));
      return line.substring(0, line.lastIndexOf(HttpRequest.VALUES)) + written(values);
    }
    return line.contains(AWS_PARAMS) ? line.replace(AWS_PARAMS, awsOptions(with)) : line;
  }

  private String awsOptions(SortedMap<String, Object> with) {
    return AwsCliOptions.of(
        String.valueOf(with.get("service")),
        String.valueOf(with.get("operation")),
        known(with.getOrDefault("params", Map.of())));
  }

  static boolean nested(Object value) {
    return value instanceof Map || value instanceof List;
  }

  /** What is written for a parameter, as far as it is known, on one line. */
  String written(Object value) {
    Object known = known(value);
    return nested(known) ? Json.write(known) : String.valueOf(known);
  }

  private Object known(Object tree) {
    return switch (tree) {
      case Map<?, ?> map -> {
        SortedMap<String, Object> known = new TreeMap<>();
        map.forEach((name, value) -> known.put(name.toString(), known(value)));
        yield known;
      }
      case List<?> list -> list.stream().map(this::known).toList();
      default -> value(tree);
    };
  }

  /** What takes it back by the catalogue. */
  List<Line> inverse(Step.Action step) {
    ActionContract<?, ?> contract = contract(step.action());
    Inverse inverse =
        contract.choose(step.with()) instanceof ContractFacts facts
            ? facts.inverse()
            : contract.inverse();
    if (!(inverse instanceof Inverse.ByAction by)) {
      return List.of();
    }
    SortedMap<String, Object> output = new TreeMap<>();
    by.fromOutput()
        .values()
        .forEach(name -> output.put(name, "${steps." + step.name() + "." + name + "}"));
    return lines(contract(by.action()), by.inputs(step.with(), output));
  }

  /** The bindings of the inside of a block. */
  Bindings inside(Step.Block block) {
    SortedMap<String, Object> parameters = new TreeMap<>();
    block
        .parameters()
        .forEach(parameter ->
            Optional.ofNullable(block.with().get(parameter.name()))
                .or(parameter::defaultValue)
                .ifPresent(value -> parameters.put(parameter.name(), value(value))));
    return bindings.with("params", parameters);
  }

  private Object value(Object written) {
    try {
      return Expressions.renderTree(written, bindings);
    } catch (RunbookException e) {
      return unknown(written);
    }
  }

  private static String unknown(Object written) {
    return "<" + CODE.matcher(written.toString()).replaceAll("$1") + ">";
  }

  /** One line; what cannot be computed without a run stays as a name to fill in. */
  private String command(String manual, SortedMap<String, Object> input) {
    try {
      return Expressions.text(
          new Template(manual), bindings.with("input", input), ManualCommands::quoted);
    } catch (RunbookException e) {
      return CODE.matcher(manual).replaceAll(found -> quoted("<" + found.group(1) + ">"));
    }
  }

  /** The inputs of a step with presets filled in, typed as its contract says. */
  private SortedMap<String, Object> input(
      ActionContract<?, ?> contract, SortedMap<String, Object> with) {
    SortedMap<String, Object> input = new TreeMap<>();
    for (ContractSchema.Input field : ContractSchema.of(contract).inputs()) {
      Object written = with.get(field.name());
      if (written != null) {
        input.put(field.name(), value(written, field.type()));
      } else {
        field.preset().ifPresent(preset -> input.put(field.name(), preset(preset, field.type())));
      }
    }
    return input;
  }

  private Object value(Object written, ValueType type) {
    try {
      return Values.fromJson(Expressions.renderTree(written, bindings), type);
    } catch (RunbookException e) {
      return unknown(written);
    }
  }

  private static Object preset(String text, ValueType type) {
    return switch (type) {
      case ValueType.Bool bool -> Boolean.parseBoolean(text);
      case ValueType.Int whole -> Long.parseLong(text);
      case ValueType.Real real -> Double.parseDouble(text);
      case ValueType.Span span -> Values.duration(text);
      case ValueType.Text plain -> text;
      case ValueType.Secret secret -> text;
      case ValueType.Moment moment -> text;
      case ValueType.Dyn any -> text;
      case ValueType.Listing list -> List.of();
      case ValueType.Mapping map -> new TreeMap<String, Object>();
      case ValueType.Maybe maybe -> preset(text, maybe.of());
      case ValueType.Structure structure -> text;
    };
  }

  /** A template as far as it can be read without a run. */
  String shown(Template template) {
    try {
      return Expressions.text(template, bindings);
    } catch (RunbookException e) {
      return CODE.matcher(template.text()).replaceAll("<$1>");
    }
  }

  static String quoted(String text) {
    return SAFE.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
