package dev.tasuki.runbook.check.input;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Choice;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Checks a step's {@code with} values against the action's input schema. */
public final class InputsFit implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep node : subject.written()) {
      if (node.step() instanceof Step.Action action) {
        new OneCall(subject, node, action.action(), action.with(), List.of()).check();
        action
            .probe()
            .ifPresent(probe ->
                new OneCall(subject, node, probe.action(), probe.with(), List.of("probe")).check());
      }
    }
  }

  private record OneCall(
      Subject subject,
      PlacedStep node,
      String action,
      SortedMap<String, Object> with,
      List<String> above) {
    void check() {
      Optional<ActionContract<?, ?>> contract = subject.catalogue().find(action);
      if (contract.isEmpty()) {
        return;
      }
      switch (contract.get().choose(with)) {
        case ContractFacts facts -> inputs(facts.schema());
        case Choice.Missing missing -> missing(contract.get(), missing);
        case Choice.Unknown unknown -> unknown(contract.get(), unknown);
      }
    }

    private void missing(ActionContract<?, ?> contract, Choice.Missing missing) {
      Optional<ContractSchema.Input> input = ContractSchema.of(contract).input(missing.input());
      Text message = input.map(this::needs).orElseGet(missing::text);
      Problem problem = Problem.error(RunbookError.INPUT_INVALID, withPlace(), message);
      subject.add(
          missing
              .hintText()
              .or(() -> input.map(OneCall::write))
              .map(problem::withHint)
              .orElse(problem));
    }

    private Text needs(ContractSchema.Input input) {
      return Text.of(
          "action.input-missing-described",
          action,
          input.name(),
          subject.description(action, input));
    }

    private void unknown(ActionContract<?, ?> contract, Choice.Unknown unknown) {
      Optional<Scalar> written =
          subject.sources().scalar(node.step(), path("with", unknown.input()));
      Optional<ContractSchema.Input> input = ContractSchema.of(contract).input(unknown.input());
      if (written.isPresent() && input.isPresent() && isTemplate(given(unknown.input()))) {
        template(input.get(), written.get());
        return;
      }
      Problem problem =
          Problem.error(
              RunbookError.INPUT_INVALID,
              written
                  .flatMap(text -> CallersValue.place(subject, node, text.text()))
                  .orElseGet(
                      () -> subject.sources().place(node.step(), path("with", unknown.input()))),
              unknown.text());
      subject.add(unknown.hintText().map(problem::withHint).orElse(problem));
    }

    /** Reports a template in an input that must be constant. */
    private void template(ContractSchema.Input input, Scalar written) {
      if (!isOpen(written)) {
        Optional<Place> caller = CallersValue.place(subject, node, written.text());
        new InputValue(subject, node, action, input).noTemplate(caller.orElse(written.place()));
      }
    }

    /** Whether the value refers to a block parameter, for which each caller passes a constant. */
    private boolean isOpen(Scalar written) {
      return subject.kind() == FileKind.BLOCK
          && CallersValue.parameter(written.text())
              .filter(name ->
                  subject.parameters(Optional.empty()).stream()
                      .anyMatch(one -> one.name().equals(name)))
              .isPresent();
    }

    private String given(String input) {
      return String.valueOf(with.getOrDefault(input, ""));
    }

    private static boolean isTemplate(String text) {
      return TemplateText.parse(text).literal().isEmpty();
    }

    private void inputs(ContractSchema schema) {
      for (String name : with.keySet()) {
        Optional<ContractSchema.Input> input = schema.input(name);
        if (input.isPresent()) {
          subject
              .sources()
              .node(node.step(), path("with", name))
              .ifPresent(value -> input(input.get(), value));
        } else {
          subject.unknown(
              RunbookError.INPUT_INVALID,
              subject.sources().keyPlace(node.step(), path("with", name)),
              Text.of("action.input-unknown", action, name),
              name,
              schema.inputs().stream().map(ContractSchema.Input::name).toList(),
              Text.of("known.inputs"));
        }
      }
      for (ContractSchema.Input input : schema.inputs()) {
        if (input.required() && !with.containsKey(input.name())) {
          subject.error(RunbookError.INPUT_INVALID, withPlace(), needs(input), write(input));
        }
      }
    }

    private void input(ContractSchema.Input input, YamlNode value) {
      boolean asked =
          input.takesNoTemplate() && value instanceof Scalar scalar && isTemplate(scalar.text());
      if (!asked) {
        new InputValue(subject, node, action, input).check(value);
        return;
      }
      Scalar written = (Scalar) value;
      String given = given(input.name());
      if (isTemplate(given)) {
        template(input, written);
      } else if (!input.words().isEmpty() && !input.words().contains(given)) {
        subject.error(
            RunbookError.INPUT_INVALID,
            CallersValue.place(subject, node, written.text()).orElse(written.place()),
            Text.of("input.not-one-of", input.name(), given, String.join(", ", input.words())));
      }
    }

    private static Text write(ContractSchema.Input input) {
      String example = input.example().isEmpty() ? "…" : input.example();
      return Text.of("write.with", input.name(), example);
    }

    private Place withPlace() {
      return subject.sources().node(node.step(), path("with")).isPresent()
          ? subject.sources().keyPlace(node.step(), path("with"))
          : subject.sources().place(node.step(), path("action"));
    }

    private String[] path(String... below) {
      return Stream.concat(above.stream(), Arrays.stream(below)).toArray(String[]::new);
    }
  }
}
