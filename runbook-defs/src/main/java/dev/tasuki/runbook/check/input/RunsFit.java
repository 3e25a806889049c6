package dev.tasuki.runbook.check.input;

import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.check.expression.ExpressionCheck;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parse.Sources;
import dev.tasuki.values.message.Text;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Checks the arguments passed to runbooks, blocks and guards. */
public final class RunsFit implements Rule {
  @Override
  public void check(Subject subject) {
    guards(subject, subject.definition().cover().guards(), subject.outline().whole());
    guards(subject, subject.definition().premise(), subject.outline().whole());
    for (PlacedStep node : subject.written()) {
      guards(subject, node.step().cover().guards(), node);
      switch (node.step()) {
        case Step.Run run -> run(subject, node, run);
        case Step.Block block ->
            given(
                subject,
                node,
                Text.of("subject.block.quoted", block.block()),
                block.parameters(),
                false,
                block.with(),
                "with");
        case Step.Finish finish -> finish(subject, node, finish);
        case Step.Leaf _, Step.Composite _ -> {}
      }
    }
  }

  private static void run(Subject subject, PlacedStep node, Step.Run run) {
    find(subject, run.runbook())
        .ifPresentOrElse(
            child ->
                given(
                    subject,
                    node,
                    Text.of("subject.runbook.quoted", child.id()),
                    child.parameters(),
                    run.mode().filter(mode -> mode == ChildMode.PROPOSE).isPresent(),
                    run.with(),
                    "with"),
            () -> texts(subject, node, run.with(), "with"));
  }

  private static void finish(Subject subject, PlacedStep node, Step.Finish finish) {
    Optional<Template> next =
        finish.next().filter(id -> finish.outcome() == FinishOutcome.HANDED_OVER);
    next.flatMap(id -> find(subject, id))
        .ifPresentOrElse(
            child ->
                given(
                    subject,
                    node,
                    Text.of("subject.runbook.quoted", child.id()),
                    child.parameters(),
                    true,
                    finish.with(),
                    "finish",
                    "with"),
            () -> texts(subject, node, finish.with(), "finish", "with"));
  }

  /** Finds the runbook if its id is a literal. A missing runbook has already been reported. */
  private static Optional<RunbookDefinition> find(Subject subject, Template id) {
    return TemplateText.parse(id.text()).literal().isEmpty()
        ? Optional.empty()
        : subject.program().others().runbook(id.text());
  }

  private static void given(
      Subject subject,
      PlacedStep node,
      Text to,
      List<Parameter> parameters,
      boolean filledIn,
      SortedMap<String, Object> with,
      String... path) {
    Sources sources = subject.sources();
    new GivenArguments(subject, subject.scopes().ofInputs(node), to, parameters, filledIn)
        .check(
            with,
            name -> sources.node(node.step(), below(path, name)),
            name -> sources.keyPlace(node.step(), below(path, name)),
            sources.node(node.step(), path).isPresent()
                ? sources.keyPlace(node.step(), path)
                : sources.place(node.step(), path.length > 1 ? path[0] : "run"));
  }

  /** Checks only the expressions, for a call whose parameters are unknown. */
  private static void texts(
      Subject subject, PlacedStep node, SortedMap<String, Object> with, String... path) {
    for (String name : with.keySet()) {
      subject
          .sources()
          .scalar(node.step(), below(path, name))
          .ifPresent(scalar ->
              new ExpressionCheck(subject, scalar, subject.scopes().ofInputs(node)).template());
    }
  }

  private static String[] below(String[] path, String name) {
    String[] longer = Arrays.copyOf(path, path.length + 1);
    longer[path.length] = name;
    return longer;
  }

  private static void guards(Subject subject, List<GuardUse> uses, PlacedStep node) {
    Sources sources = subject.sources();
    for (GuardUse use : uses) {
      subject
          .program()
          .others()
          .guard(use.guard())
          .ifPresent(guard ->
              new GivenArguments(
                      subject,
                      subject.scopes().ofInputs(node),
                      Text.of("subject.guard.quoted", guard.id()),
                      guard.parameters())
                  .check(
                      use.with(),
                      name -> sources.node(use, use.guard(), name),
                      name -> sources.keyPlace(use, use.guard(), name),
                      sources.place(use)));
    }
  }
}
