package dev.tasuki.runbook.check.expression;

import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.runbook.check.Rule;
import dev.tasuki.runbook.check.Subject;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.TypeText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.List;
import java.util.Optional;

/** Every expression compiles, names what is there, and has the type that its key takes. */
public final class ExpressionsFit implements Rule {
  @Override
  public void check(Subject subject) {
    subject.written().forEach(node -> new OneStep(subject, node).check());
    RunbookDefinition definition = subject.definition();
    Part top = new Part(subject, definition);
    PlacedStep whole = subject.outline().whole();
    top.cover(definition.cover(), subject.scopes().of(whole));
    top.text(subject.scopes().ofParameters(whole), "temporary");
    definition
        .outputs()
        .keySet()
        .forEach(name -> top.value(subject.scopes().atEnd(whole), "outputs", name));
  }

  private record OneStep(Subject subject, PlacedStep node) {
    void check() {
      StepScopes scopes = subject.scopes();
      Scope scope = scopes.of(node);
      Part part = new Part(subject, node.step());
      part.condition(scope, "when");
      part.text(scope, "title");
      part.cover(node.step().cover(), scope);
      switch (node.step()) {
        case Step.Action action -> action(part, action, scope);
        case Step.Run _ -> part.text(scope, "run");
        case Step.Loop _ -> loop(part, scope);
        case Step.Choose choose -> {
          for (Step.Case one : choose.cases()) {
            new Part(subject, one).condition(scope, "when");
            new Part(subject, one).text(scope, "title");
          }
        }
        case Step.Ask ask -> ask(part, ask, scope);
        case Step.Set set -> set.values().keySet().forEach(name -> part.value(scope, "set", name));
        case Step.Assert _ -> {
          part.condition(scope, "assert");
          part.text(scope, "message");
        }
        case Step.Finish finish -> {
          part.text(scope, "finish", "message");
          part.text(scope, "finish", "next");
          part.text(scope, "finish", "fix");
          subject
              .sources()
              .scalar(node.step(), "finish", "offer")
              .ifPresent(it -> offer(it, scope));
          if (finish.finding().orElse(null) instanceof FinishFinding.Stated stated) {
            finding(part, stated, scope);
          }
          subject
              .sources()
              .scalar(node.step(), "finish", "verified")
              .ifPresent(scalar -> new ExpressionCheck(subject, scalar, scope).flag("verified"));
        }
        case Step.Block block -> outputs(block);
        case Step.Group _, Step.Parallel _, Step.Wait _ -> {}
      }
    }

    private void offer(Scalar written, Scope scope) {
      new ExpressionCheck(subject, written, scope)
          .template()
          .filter(type -> !(type instanceof ValueType.Structure it && it.name().equals(Offer.TYPE)))
          .ifPresent(type ->
              subject.add(
                  Problem.error(
                      RunbookError.EXPRESSION_INVALID,
                      written.place(),
                      Text.of("finish.offer-wrong-type", TypeText.of(type)))));
    }

    private void finding(Part part, FinishFinding.Stated stated, Scope scope) {
      for (String key : List.of("object", "harm", "cause", "advice", "before", "after")) {
        part.text(scope, "finish", "finding", key);
      }
      for (int i = 0; i < stated.evidence().size(); i++) {
        part.text(scope, "finish", "finding", "evidence", Integer.toString(i));
      }
    }

    /**
     * Checks the outputs of a block that could not be fully checked without this file's constants.
     */
    private void outputs(Step.Block block) {
      if (!subject.isOpen(node)) {
        return;
      }
      Scope atEnd = subject.scopes().atEnd(node);
      block
          .outputs()
          .forEach((name, value) -> {
            if (!atEnd.over(value.text()).check(value.text()).complaints().isEmpty()) {
              subject.error(
                  RunbookError.EXPRESSION_INVALID,
                  subject.sources().place(block, "run"),
                  Text.of("block.output-unavailable", block.block(), name, value.text()),
                  Text.of("block.output-unavailable.hint"));
            }
          });
    }

    private void action(Part part, Step.Action action, Scope scope) {
      StepScopes scopes = subject.scopes();
      Scope whole = scopes.ofResult(node, scopes.outputs().answer(action));
      action.keep().keySet().forEach(name -> part.value(whole, "keep", name));
      Scope repeated = scopes.ofResult(node, scopes.outputs().repeated(node));
      part.condition(repeated, "until");
      part.text(repeated, "status");
      part.condition(repeated, "give-up");
      part.condition(repeated, "give-up", "when");
      part.text(repeated, "give-up", "message");
      part.text(scope, "evidence");
      action
          .probe()
          .ifPresent(probe ->
              part.condition(
                  scopes.ofResult(node, scopes.outputs().answer(probe.action(), probe.with())),
                  "probe",
                  "happened"));
    }

    private void loop(Part part, Scope scope) {
      items(subject.sources().node(node.step(), "foreach", "in"), scope);
      part.value(scope, "foreach", "in")
          .filter(type -> !(type instanceof ValueType.Listing) && !(type instanceof ValueType.Dyn))
          .ifPresent(type -> {
            Problem problem =
                Problem.error(
                    RunbookError.EXPRESSION_INVALID,
                    subject.sources().place(node.step(), "foreach", "in"),
                    Text.of("loop.not-a-list", TypeText.of(type)));
            subject.add(
                type instanceof ValueType.Maybe
                    ? problem.withHint(
                        Text.of("absent.value").then(Text.of("absent.hint", ".orValue([])")))
                    : problem);
          });
    }

    /** Checks the templates in a literal list. */
    private void items(Optional<YamlNode> written, Scope scope) {
      if (written.orElse(null) instanceof Listing list) {
        for (YamlNode item : list.items()) {
          if (item instanceof Scalar scalar) {
            var _ = new ExpressionCheck(subject, scalar, scope).template();
          }
        }
      }
    }

    private void ask(Part part, Step.Ask ask, Scope scope) {
      part.text(scope, "ask", "text");
      for (int i = 0; i < ask.who().size(); i++) {
        part.text(scope, "ask", "who", Integer.toString(i));
      }
      for (int i = 0; i < ask.checklist().size(); i++) {
        part.text(scope, "ask", "checklist", Integer.toString(i));
      }
      for (FormField field : ask.fields()) {
        ValueType type = Assignable.plain(ParameterReading.typeOf(field.parameter()));
        field.preset().ifPresent(preset -> field(field, "default", type, scope));
        ValueType one = type instanceof ValueType.Listing list ? list.of() : type;
        field
            .choices()
            .ifPresent(choices -> field(field, "choices", new ValueType.Listing(one), scope));
      }
    }

    private void field(FormField field, String key, ValueType type, Scope scope) {
      Optional<Scalar> scalar = subject.sources().scalar(field, key);
      scalar
          .flatMap(written -> new ExpressionCheck(subject, written, scope).template())
          .filter(given -> !Assignable.to(given, type))
          .ifPresent(given -> {
            Problem problem =
                Problem.error(
                    RunbookError.EXPRESSION_INVALID,
                    scalar.get().place(),
                    Text.of(
                        "form.field-wrong-type",
                        key,
                        field.parameter().name(),
                        TypeText.of(given),
                        TypeText.of(type)));
            subject.add(
                given instanceof ValueType.Maybe
                    ? problem.withHint(
                        Text.of("absent.value").then(Text.of("absent.hint", ".orValue(…)")))
                    : problem);
          });
    }
  }

  /** Some part of the definition with the keys that are written in it. */
  private record Part(Subject subject, Object part) {
    void cover(Cover cover, Scope scope) {
      boolean mapping =
          subject.sources().node(part, "gate").filter(Mapping.class::isInstance).isPresent();
      if (mapping) {
        text(scope, "gate", "ask");
      } else {
        text(scope, "gate");
      }
      text(scope, "lock");
      text(scope, "lock", "everywhere");
      for (int i = 0; i < cover.allLocks().size(); i++) {
        text(scope, "lock", Integer.toString(i));
        text(scope, "lock", Integer.toString(i), "everywhere");
      }
      if (cover.target().isPresent()) {
        text(scope, "target");
      }
    }

    void condition(Scope scope, String... path) {
      subject
          .sources()
          .scalar(part, path)
          .ifPresent(scalar ->
              new ExpressionCheck(subject, scalar, scope).condition(path[path.length - 1]));
    }

    Optional<ValueType> value(Scope scope, String... path) {
      return subject
          .sources()
          .scalar(part, path)
          .flatMap(
              scalar -> new ExpressionCheck(subject, scalar, scope).value(path[path.length - 1]));
    }

    void text(Scope scope, String... path) {
      subject
          .sources()
          .scalar(part, path)
          .filter(scalar -> scalar.text().contains("${"))
          .ifPresent(scalar -> new ExpressionCheck(subject, scalar, scope).text());
    }
  }
}
