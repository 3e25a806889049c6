package dev.tasuki.runbook.check.safety;

import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.References;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the parameter of a runbook whose text, of the caller's free choice, a value holds. */
record FreeParameters(Subject subject) {
  /** A value as it is, or joined or split. What an expression looks up or decides is not free. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?:string\\()?(?:(params|vars)\\.\\??)?(\\w+)"
              + "(?:\\.(?:value|orValue|trim|join|split)\\((?:\"[^\"]*\"|'[^']*'|\\[])?\\))*\\)?");

  /** What stands in for an absent value, such as the answer of a form that was not asked. */
  private static final Pattern FALLBACK = Pattern.compile("[\\w.?]+\\.orValue\\((.+)\\)");

  /** The first that a template holds, or a list or map of templates. */
  Optional<String> in(Object templates, PlacedStep reader) {
    return References.expressionsIn(templates).stream()
        .flatMap(expression -> of(expression, reader).stream())
        .findFirst();
  }

  Optional<String> of(String expression, PlacedStep reader) {
    Matcher plain = PLAIN.matcher(expression.strip());
    if (!plain.matches()) {
      Matcher fallback = FALLBACK.matcher(expression.strip());
      return fallback.matches() ? of(fallback.group(1), reader) : Optional.empty();
    }
    String name = plain.group(2);
    if (plain.group(1) == null) {
      return item(name, reader);
    }
    Optional<PlacedStep> block = Outline.block(reader);
    if (plain.group(1).equals("vars")) {
      return variable(name, reader, block);
    }
    boolean free =
        subject.parameters(block).stream().anyMatch(one -> one.name().equals(name) && isFree(one));
    if (!free || isAsserted(name)) {
      return Optional.empty();
    }
    if (block.isPresent() && block.get().step() instanceof Step.Block use) {
      return in(use.with().getOrDefault(name, ""), block.get());
    }
    return Optional.of(name);
  }

  private Optional<String> item(String name, PlacedStep reader) {
    for (PlacedStep around : Outline.loops(reader)) {
      if (around.step() instanceof Step.Loop loop && loop.as().equals(name)) {
        return of(loop.in().text(), around);
      }
    }
    return Optional.empty();
  }

  private Optional<String> variable(String name, PlacedStep reader, Optional<PlacedStep> block) {
    return subject
        .program()
        .names()
        .variable(name, block)
        .filter(set -> set.order() < reader.order())
        .flatMap(set ->
            set.step() instanceof Step.Set values
                ? Optional.ofNullable(values.values().get(name)).flatMap(it -> of(it.text(), set))
                : Optional.empty());
  }

  private static boolean isFree(Parameter parameter) {
    ParameterType type = parameter.of().orElse(parameter.type());
    return (type == ParameterType.STRING || type == ParameterType.TEXT)
        && parameter.choices().isEmpty()
        && parameter.pattern().map(FreeParameters::allowsCommands).orElse(true);
  }

  private static boolean allowsCommands(String pattern) {
    return Stream.of("ls /; id", "ls $(id)")
        .anyMatch(command -> com.google.re2j.Pattern.matches(pattern, command));
  }

  /** An author may also restrict it by an {@code assert}. */
  private boolean isAsserted(String name) {
    Pattern restricts = Pattern.compile("\\bparams\\." + name + "(?:\\.matches\\(|\\s+in\\s)");
    return subject.body().stream()
        .anyMatch(placed ->
            placed.step() instanceof Step.Assert check
                && restricts.matcher(check.condition().text()).find());
  }
}
