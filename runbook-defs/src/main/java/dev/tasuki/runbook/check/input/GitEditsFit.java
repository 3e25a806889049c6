package dev.tasuki.runbook.check.input;

import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.DeclaredRepository;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Each edit of {@code git.commit} has the keys of its operation. The files that a step names are
 * compared with tasuki.yml, with warnings like those of {@link NamesConfigured}.
 *
 * @param gatesKnown false in a block, whose caller may have the gate
 */
public record GitEditsFit(Optional<TasukiConfiguration> configuration, boolean gatesKnown)
    implements Rule {
  @Override
  public void check(Subject subject) {
    for (PlacedStep placed : subject.written()) {
      if (!(placed.step() instanceof Step.Action step)) {
        continue;
      }
      if (step.action().equals("git.read")) {
        literal(step.with(), "file")
            .filter(file -> isRefused(step, repository -> repository.allowsReading(file)))
            .ifPresent(file ->
                warn(subject, step, "file", Text.of("git.unreadable-path", file, name(step))));
      } else if (step.action().equals("git.commit")
          && step.with().get("edits") instanceof List<?> edits) {
        for (Object one : edits) {
          if (one instanceof Map<?, ?> edit) {
            checkKeys(subject, step, edit);
            literal(edit, "file").ifPresent(file -> checkFile(subject, placed, step, file));
          }
        }
      }
    }
  }

  private static void checkKeys(Subject subject, Step.Action step, Map<?, ?> edit) {
    Place place = subject.sources().place(step, "with", "edits");
    Stream.of(FileEdit.Operator.values())
        .filter(op -> op.word().equals(edit.get("op")))
        .findFirst()
        .flatMap(op ->
            op.problemWith(edit.keySet().stream().map(String::valueOf).collect(Collectors.toSet())))
        .ifPresent(problem ->
            subject.error(RunbookError.INPUT_INVALID, place, problem, Text.of("git.edit.hint")));
  }

  private void checkFile(Subject subject, PlacedStep placed, Step.Action step, String file) {
    if (isRefused(step, repository -> repository.allows(file))) {
      warn(subject, step, "edits", Text.of("git.undeclared-path", file, name(step)));
    } else if (gatesKnown
        && placed.gated().isEmpty()
        && isRefused(step, repository -> repository.allowsWithoutGate(file))) {
      warn(subject, step, "edits", Text.of("git.edit-ungated", file, name(step)));
    }
  }

  /** Targets may have different repositories of one name, so one that allows it is enough. */
  private boolean isRefused(Step.Action step, Predicate<DeclaredRepository> allows) {
    List<DeclaredRepository> named =
        configuration.stream()
            .flatMap(known -> known.systems().byName().values().stream())
            .flatMap(system -> DeclaredRepository.of(system).stream())
            .filter(repository -> repository.name().equals(name(step)))
            .toList();
    return !named.isEmpty() && named.stream().noneMatch(allows);
  }

  private static void warn(Subject subject, Step.Action step, String input, Text message) {
    subject.warning(
        RunbookError.NOT_LISTED,
        subject.sources().place(step, "with", input),
        message,
        Text.of("git.edit.hint"));
  }

  private static String name(Step.Action step) {
    return literal(step.with(), "repository").orElse("");
  }

  private static Optional<String> literal(Map<?, ?> inputs, String key) {
    return inputs.get(key) instanceof String text
        ? TemplateText.parse(text).literal()
        : Optional.empty();
  }
}
