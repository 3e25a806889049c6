package dev.tasuki.activities.kubernetes.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.workload.CopyJob.Input;
import dev.tasuki.catalogue.kubernetes.workload.StartCronJob.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Makes a Job from a failed one. Its spec, which may hold credentials, stays in the worker. */
public record CopyJobHandler(KubernetesClients clients) implements ObjectHandler<Input, Output> {
  /** The API server sets these anew, and refuses those of another Job. */
  private static final Pattern GENERATED =
      Pattern.compile("(batch[.]kubernetes[.]io/)?(controller-uid|job-name)");

  /** With these, Argo CD or Flux would take the copy for its own, and might prune it. */
  private static final Pattern TRACKING =
      Pattern.compile("app[.]kubernetes[.]io/(instance|managed-by)|.*(argoproj|fluxcd)[.]io/.*");

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    NewJob job = new NewJob(clients, attempt, input.namespace(), input.job());
    return job.madeEarlier().orElseGet(() -> copy(input.failed(), job));
  }

  private Prepared<Output> copy(String name, NewJob job) {
    GenericKubernetesResource source = job.beside("Job", name).getToChange(contract().name());
    boolean failed =
        Tree.maps(source.getAdditionalProperties(), "status", "conditions").stream()
            .anyMatch(condition ->
                Tree.text(condition, "type").equals("Failed")
                    && Tree.text(condition, "status").equals("True"));
    if (!failed || !source.getMetadata().getOwnerReferences().isEmpty()) {
      throw new RunbookException(RunbookError.TARGET_INVALID, Text.of("job.no-copy", name));
    }
    return job.from(source, template(source), Map.of(), Text.of("job.copies", job.shown(), name));
  }

  private static Map<String, Object> template(GenericKubernetesResource source) {
    ObjectNode spec = Json.mapper().valueToTree(Tree.map(source.getAdditionalProperties(), "spec"));
    spec.remove(List.of("selector", "manualSelector", "suspend"));
    spec.withObject("/template/metadata/labels")
        .properties()
        .removeIf(label -> GENERATED.matcher(label.getKey()).matches());
    Map<String, String> labels = new TreeMap<>(source.getMetadata().getLabels());
    labels.keySet().removeIf(GENERATED.asMatchPredicate().or(TRACKING.asMatchPredicate()));
    // A Job without labels would get those of its pods.
    labels.put("tasuki.dev/copy-of", source.getMetadata().getName());
    return Json.tree(Map.of("metadata", Map.of("labels", labels), "spec", spec));
  }
}
