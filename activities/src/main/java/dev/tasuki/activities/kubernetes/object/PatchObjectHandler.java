package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.ObjectDifferences;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.kubernetes.PatchObject;
import dev.tasuki.catalogue.kubernetes.PatchObject.Input;
import dev.tasuki.catalogue.kubernetes.PatchObject.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;

/** Changes fields of an object. */
public record PatchObjectHandler(KubernetesClients clients)
    implements ObjectHandler<Input, Output>, FieldHandler<Input, Output> {

  /** What would be done: the object as it is, and the fields of it that change. */
  private record Plan(
      OneObject object,
      GenericKubernetesResource found,
      GenericKubernetesResource then,
      List<String> fields) {
    Map<String, Object> facts() {
      return Map.of(PatchObject.UID, found.getMetadata().getUid(), PatchObject.FIELDS, fields);
    }
  }

  @Override
  public ChangedFields changes(Input input) {
    return ChangedFields.of(place(input), input.patch());
  }

  @Override
  public GenericKubernetesResource rehearsed(
      Input input, Attempt attempt, GenericKubernetesResource found) {
    return input.subresource().isEmpty()
        ? new OneObject(clients, attempt, place(input)).rehearseMerge(found, input.patch(), "")
        : found;
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Plan plan = plan(input, attempt);
    GenericKubernetesResource found = plan.found();
    String uid = found.getMetadata().getUid();
    String shown = place(input).shown();
    Text what =
        input.subresource().isEmpty()
            ? Text.literal(shown)
            : Text.of("object.subresource", input.subresource(), shown);
    if (plan.fields().isEmpty()) {
      boolean ours = Resumed.noted(attempt.call(), uid).isPresent();
      return Prepared.nothing(
              plan.facts(), List.of(Text.of("apply.same", what)), output(ours, found, found), ours)
          .afterLoss(Resumed.facts(attempt.call(), PatchObject.UID, uid));
    }
    return Prepared.change(
        plan.facts(),
        Effects.of(List.of(Text.of("apply.changes", what)), Effects.data(plan.fields())),
        () -> {
          attempt.progress(Map.of("uid", uid), Text.of("patch.changing", shown));
          return output(
              true,
              found,
              plan.object().merge(found, marked(input, plan, attempt), input.subresource()));
        });
  }

  /** A subresource has no annotations. */
  private Map<String, Object> marked(Input input, Plan plan, Attempt attempt) {
    if (!input.subresource().isEmpty()) {
      return input.patch();
    }
    List<String> replaced = Reverts.replaced(changes(input).pointers(), plan.found(), plan.then());
    return Reverts.marked(input.patch(), plan.found(), replaced, attempt);
  }

  private static Output output(
      boolean changed, GenericKubernetesResource before, GenericKubernetesResource after) {
    return new Output(
        changed,
        after.getMetadata().getUid(),
        before.getMetadata().getResourceVersion(),
        after.getMetadata().getResourceVersion());
  }

  @Override
  public Output atVersion(Output output, String resourceVersion) {
    return new Output(
        output.changed(), output.uid(), output.resourceVersionBefore(), resourceVersion);
  }

  @Override
  public ContractFacts facts(Input input, Attempt attempt) {
    return place(input).facts(contract(), input.apiVersion());
  }

  private ObjectPlace place(Input input) {
    return ObjectPlace.given(
        contract().name(), input.apiVersion(), input.kind(), input.namespace(), input.name());
  }

  private Plan plan(Input input, Attempt attempt) {
    GivenFields.check(contract().name(), "patch", input.patch());
    ObjectPlace place = place(input);
    OneObject object = new OneObject(clients, attempt, place);
    GenericKubernetesResource found = object.getToChange(contract().name());
    String uid = found.getMetadata().getUid();
    if (!input.uid().isEmpty() && !input.uid().equals(uid)) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT, Text.of("patch.replaced", place.shown(), uid, input.uid()));
    }
    GenericKubernetesResource before =
        input.subresource().isEmpty() ? found : object.get(input.subresource());
    GenericKubernetesResource then =
        object.rehearseMerge(found, input.patch(), input.subresource());
    if (input.subresource().isEmpty()) {
      new RunProtections(found, place, attempt).checkChange(then);
    }
    return new Plan(object, found, then, ObjectDifferences.between(before, then));
  }
}
