package dev.tasuki.runbook.parameter;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.masking.PlainSecrets;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.type.Values;
import dev.tasuki.values.type.VisibleText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks what is given for a runbook's parameters, and makes it visible to expressions. */
public final class ParameterValues {
  private static final int LONGEST_SHOWN = 80;

  private ParameterValues() {}

  /**
   * The result of validating parameters.
   *
   * @param values JSON values, including defaults; unusable if there are complaints
   * @param complaints empty if the parameters are valid
   */
  public record Checked(SortedMap<String, Object> values, List<Complaint> complaints) {
    public Checked {
      values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
      complaints = List.copyOf(complaints);
    }

    public boolean ok() {
      return complaints.isEmpty();
    }

    /**
     * The values, if nothing is wrong with them.
     *
     * @throws RunbookException {@code PARAMETER_INVALID} with all complaints
     */
    public SortedMap<String, Object> valid() {
      if (!ok()) {
        throw new RunbookException(
            RunbookError.PARAMETER_INVALID,
            complaints.stream()
                .map(Complaint::whole)
                .reduce((first, next) -> Text.of("sentences.two", first, next))
                .orElseThrow());
      }
      return values;
    }
  }

  /** One thing that is wrong; the message names the parameter and quotes the value. */
  public record Complaint(String parameter, Text message, Optional<Text> hint) {
    /** Message and hint in one sentence or two. */
    public Text whole() {
      return hint.map(message::then).orElse(message);
    }

    /** The same in English. */
    public String text() {
      return whole().english();
    }
  }

  /**
   * Checks given values, which are JSON values or text as it is typed on a command line ({@code 3},
   * {@code true}, {@code 90s}, {@code a,b}), and fills in defaults. All complaints at once.
   */
  public static Checked check(RunbookDefinition runbook, Map<String, ?> given) {
    Checked checked =
        check(runbook.parameters(), Text.of("subject.runbook.named", runbook.id()), given, false);
    List<Complaint> secrets = secretsIn(given, runbook.parameters()).complaints();
    if (secrets.isEmpty()) {
      return checked;
    }
    // Another complaint about such a value would quote it.
    Set<String> names = secrets.stream().map(Complaint::parameter).collect(Collectors.toSet());
    SortedMap<String, Object> values = new TreeMap<>(checked.values());
    values.keySet().removeAll(names);
    Stream<Complaint> others =
        checked.complaints().stream().filter(it -> !names.contains(it.parameter()));
    return new Checked(values, Stream.concat(secrets.stream(), others).toList());
  }

  /**
   * Complains of each value that is unmistakably a secret, without quoting it. Ask before a value
   * is recorded, and not in a workflow, which has recorded it already.
   *
   * @param declared whose defaults are part of the runbook anyway
   */
  public static Checked secretsIn(Map<String, ?> given, List<Parameter> declared) {
    List<Complaint> found = new ArrayList<>();
    renamed(declared, given)
        .forEach((name, value) -> {
          if (value != null
              && declared.stream().noneMatch(it -> it.defaultValue().equals(Optional.of(value)))) {
            PlainSecrets.in(value)
                .map(kind -> Text.of("plain-secret.refused", shown(name), kind))
                .ifPresent(why ->
                    found.add(
                        new Complaint(
                            name, why, Optional.of(Text.of("plain-secret.refused.hint")))));
          }
        });
    return new Checked(new TreeMap<>(), found);
  }

  /** As above, for what is no runbook: a block or a guard. */
  public static Checked check(List<Parameter> parameters, Map<String, ?> given) {
    return check(parameters, Text.of("subject.it"), given, false);
  }

  /** As above, for the fields of a form. */
  public static Checked checkFields(List<Parameter> fields, Map<String, ?> given) {
    return check(fields, Text.of("subject.it"), given, true);
  }

  private static Checked check(
      List<Parameter> parameters, Text owner, Map<String, ?> written, boolean ofForm) {
    SortedMap<String, Object> given = renamed(parameters, written);
    SortedMap<String, Object> values = new TreeMap<>();
    List<Complaint> complaints = new ArrayList<>();
    SortedSet<String> known = new TreeSet<>();
    for (Parameter parameter : parameters) {
      known.add(parameter.name());
      Optional<Object> value = Optional.ofNullable(given.get(parameter.name()));
      if (value.isEmpty()
          && given.containsKey(parameter.name())
          && parameter.defaultValue().isPresent()) {
        complaints.add(
            wrong(
                parameter, "null", new ParameterReading.Bad(Text.of("expected.not-null")), ofForm));
        continue;
      }
      if (value.isEmpty()) {
        parameter.defaultValue().ifPresent(preset -> values.put(parameter.name(), preset));
        if (parameter.required()) {
          complaints.add(missing(parameter, ofForm));
        }
        continue;
      }
      switch (ParameterReading.of(parameter, value.get())) {
        case ParameterReading.Good good -> values.put(parameter.name(), good.json());
        case ParameterReading.Bad bad -> complaints.add(wrong(parameter, value.get(), bad, ofForm));
      }
    }
    for (String name : given.keySet()) {
      if (!known.contains(name)) {
        complaints.add(
            givenTwice(parameters, name)
                .orElseGet(() ->
                    new Complaint(
                        name,
                        Text.of(
                            ofForm ? "form.field.unknown" : "argument.unknown", owner, shown(name)),
                        NearestName.hint(name, known, Text.of("known.parameters")))));
      }
    }
    return new Checked(values, complaints);
  }

  /**
   * The values under the present names of their parameters. A former name stays only beside the
   * present one with another value, which is a mistake: see {@link #givenTwice}.
   */
  public static SortedMap<String, Object> renamed(
      List<Parameter> parameters, Map<String, ?> given) {
    NavigableMap<String, Object> values = new TreeMap<>(given);
    for (Parameter parameter : parameters) {
      Object former = parameter.formerly().map(values::remove).orElse(null);
      if (former != null) {
        Object present = values.putIfAbsent(parameter.name(), former);
        if (present != null && !same(parameter, present, former)) {
          values.put(parameter.formerly().orElseThrow(), former);
        }
      }
    }
    return values;
  }

  private static boolean same(Parameter parameter, Object one, Object other) {
    return one.equals(other)
        || (ParameterReading.of(parameter, one) instanceof ParameterReading.Good good
            && good.equals(ParameterReading.of(parameter, other)));
  }

  /** The complaint about a former name that {@link #renamed} has left; empty for other names. */
  public static Optional<Complaint> givenTwice(List<Parameter> parameters, String name) {
    return parameters.stream()
        .filter(parameter -> parameter.formerly().equals(Optional.of(name)))
        .findFirst()
        .map(parameter ->
            new Complaint(
                name,
                Text.of("parameter.both-names", parameter.name(), name),
                Optional.of(Text.of("parameter.both-names.hint", parameter.name()))));
  }

  private static Complaint missing(Parameter parameter, boolean ofForm) {
    String type = parameter.type().word();
    return new Complaint(
        parameter.name(),
        parameter
            .description()
            .map(what ->
                Text.of(
                    ofForm ? "form.field.missing-described" : "parameter.missing-described",
                    parameter.name(),
                    type,
                    what))
            .orElseGet(() ->
                Text.of(
                    ofForm ? "form.field.missing" : "parameter.missing", parameter.name(), type)),
        Optional.of(
            parameter.type() == ParameterType.FILE
                ? Text.of("parameter.missing.file-hint", parameter.name())
                : Text.of("parameter.missing.hint", parameter.name())));
  }

  private static Complaint wrong(
      Parameter parameter, Object value, ParameterReading.Bad bad, boolean ofForm) {
    return new Complaint(
        parameter.name(),
        Text.of(
            ofForm ? "form.field.wrong" : "parameter.wrong",
            parameter.name(),
            parameter.type() == ParameterType.SECRET || PlainSecrets.in(value).isPresent()
                ? Masks.MARK
                : shown(
                    FileReference.parse(value).map(FileReference::name).orElse(value.toString())),
            bad.expected()),
        parameter.choices().isEmpty()
            ? Optional.empty()
            : NearestName.of(
                    value.toString(), parameter.choices().stream().map(Object::toString).toList())
                .map(NearestName::proposal));
  }

  private static String shown(String given) {
    String text = VisibleText.of(given);
    return ShortText.of(text, LONGEST_SHOWN);
  }

  /**
   * Checked values as the variable {@code params}: durations and timestamps typed, optional
   * parameters as optionals.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code EXPRESSION_INVALID} when a value does
   *     not have its parameter's type
   */
  public static SortedMap<String, Object> bind(
      RunbookDefinition runbook, SortedMap<String, Object> json) {
    return bind(runbook.parameters(), json);
  }

  /** Converts JSON parameter values to the typed values that expressions use. */
  public static SortedMap<String, Object> bind(
      List<Parameter> parameters, SortedMap<String, Object> json) {
    SortedMap<String, Object> bound = new TreeMap<>();
    for (Parameter parameter : parameters) {
      Object value = json.get(parameter.name());
      if (value != null) {
        bound.put(parameter.name(), Values.fromJson(value, ParameterReading.typeOf(parameter)));
      } else if (parameter.optional()) {
        bound.put(parameter.name(), Optional.empty());
      }
    }
    return Collections.unmodifiableSortedMap(bound);
  }
}
