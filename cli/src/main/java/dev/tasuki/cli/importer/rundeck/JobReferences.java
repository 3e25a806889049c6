package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftOrigin;
import dev.tasuki.runbook.draft.DraftParameters;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Drafts the references of a job to other jobs as child runs. */
final class JobReferences {
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");

  private final Job job;
  private final Draft draft;
  private final Function<JobFields, Optional<DraftedJob>> find;

  /**
   * Takes the job that refers to others.
   *
   * @param find gives the job of the same file that a {@code jobref} names
   */
  JobReferences(Job job, Function<JobFields, Optional<DraftedJob>> find) {
    this.job = job;
    this.find = find;
    draft = job.draft();
  }

  /**
   * The child run. A job of another file is named by the id that its own import gives it.
   *
   * @throws NotUnderstoodException if the job cannot be named, or cannot be a child
   */
  List<DraftStep> steps(JobCommand command, DraftOrigin origin, StepScope scope) {
    JobFields reference = command.fields().fields("jobref");
    Optional<DraftedJob> child = find.apply(reference);
    String name = JobIds.fullName(reference);
    String id = child.map(DraftedJob::id).orElseGet(() -> JobIds.of(name));
    if (child.isPresent()) {
      draft.requireAccepted(origin);
    } else if (name.isEmpty()) {
      throw new NotUnderstoodException("rundeck.why.unnamed", reference.peek("uuid"));
    }
    reference.skip("name", "group", "uuid", "useName");
    List.of("childNodes", "failOnDisable", "ignoreNotifications").forEach(reference::flag);
    DraftStep step = draft.child(origin, command.id(), id);
    Map<String, Object> with = arguments(reference, child, scope, step);
    child.ifPresentOrElse(
        known -> draft.head().runs(known.written(), known.draft().head()),
        () -> step.decide(draft.text("rundeck.todo.otherFile", name, id)));
    String filter = JobNodes.filter(reference.fields("nodefilters"));
    if (!filter.isEmpty()) {
      job.notes().block(draft.text("rundeck.gap.override", command.place(), id, filter));
    }
    JobFields dispatch = reference.fields("nodefilters").fields("dispatch");
    if (dispatch.flag("nodeIntersect")) {
      job.notes().block(draft.text("rundeck.gap.intersect", command.place(), id));
    }
    return List.of(with.isEmpty() ? step : step.set("with", with));
  }

  private Map<String, Object> arguments(
      JobFields reference, Optional<DraftedJob> child, StepScope scope, DraftStep step) {
    Map<String, Object> with = new LinkedHashMap<>();
    Map<String, JobOption> options = child.map(DraftedJob::options).orElse(Map.of());
    if (child.isPresent() && reference.flag("importOptions")) {
      job.variables()
          .options
          .forEach((variable, own) -> {
            JobOption option = options.get(variable);
            if (option != null && !option.isSecret() && !own.isSecret()) {
              with.put(option.parameter(), argument(option, own.value()));
            }
          });
    }
    reference.skipIf("importOptions", "false");
    Map<String, String> given = new LinkedHashMap<>();
    if (parse(reference.peek("args"), given)) {
      reference.skip("args");
    }
    given.forEach((name, text) -> {
      JobOption option = options.get(ContextReference.variable("option." + name));
      Optional<String> value =
          job.variables().filled(text, scope).filter(one -> DraftText.masked(one).equals(one));
      if (child.isPresent() && option == null) {
        step.decide(draft.text("rundeck.todo.argument", name));
      } else if (value.isEmpty()
          || (option == null ? DraftText.namesSecret(name) : option.isSecret())) {
        step.decide(draft.text("rundeck.todo.secretArgument", name));
      } else if (option == null) {
        with.put(DraftParameters.free(name, "value", Set.of()), value.get());
      } else if (!value.get().isEmpty()) {
        with.put(option.parameter(), argument(option, value.get()));
      }
    });
    child.ifPresent(known -> passOn(known, with));
    return with;
  }

  /** What the child needs and the reference does not give is asked of whoever starts the parent. */
  private void passOn(DraftedJob child, Map<String, Object> with) {
    child
        .draft()
        .parameters()
        .required()
        .forEach((name, definition) ->
            with.computeIfAbsent(
                name, _ -> draft.parameters().declare(child.id() + " " + name, name, definition)));
  }

  private static Object argument(JobOption option, String value) {
    if (option.delimiter().isEmpty()) {
      return value;
    }
    return DraftText.isConstant(value)
        ? JobOption.split(value, option.delimiter())
        : DraftText.of(
            "(%s).split(%s).filter(one, one != '')"
                .formatted(DraftText.expression(value), DraftText.expression(option.delimiter())));
  }

  /** Reads pairs such as {@code -name "a value"}, and says whether there was nothing else. */
  private static boolean parse(String arguments, Map<String, String> given) {
    List<String> words = new ArrayList<>();
    WORD.matcher(arguments)
        .results()
        .forEach(
            one -> words.add(one.group(one.group(1) != null ? 1 : one.group(2) != null ? 2 : 3)));
    int at = 0;
    while (at + 1 < words.size() && words.get(at).matches("-[\\w.][\\w.-]*")) {
      given.put(words.get(at).substring(1), words.get(at + 1));
      at += 2;
    }
    return at == words.size();
  }
}
