package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.access.SelfReview;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.ProtectedObjects;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.configuration.runner.RunnerWorkload;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The namespace in which a step's script runs, and what is off limits there.
 *
 * @param reads whether the script has a reading identity
 */
record ScriptNamespace(KubernetesClients clients, Attempt attempt, String name, boolean reads) {
  static final int MOST_OBJECTS = 5_000;

  KubernetesClient reading() {
    return clients.reading(attempt.call());
  }

  /**
   * A reading script's Job is created by the change identity even in a diagnosis. If the read
   * identity could create Jobs, it could act as any service account of the namespace.
   */
  KubernetesClient changing() {
    return reads
        ? clients.of(attempt.call().target().name(), Identity.CHANGE)
        : clients.changing(attempt.call());
  }

  Optional<Pod> pod(String pod) {
    return Optional.ofNullable(reading().pods().inNamespace(name).withName(pod).get());
  }

  /** Reads a workload, and refuses it if it is protected or runs as Tasuki. */
  DeclaredWorkload workload(RunnerWorkload declared) {
    ObjectPlace place = new ObjectPlace("apps/v1", declared.kind(), name, declared.name());
    GenericKubernetesResource object = new OneObject(clients, attempt, place).getToChange(action());
    DeclaredWorkload workload =
        new DeclaredWorkload(
            object,
            reading()
                .getKubernetesSerialization()
                .convertValue(Tree.map(object, "spec", "template"), PodTemplateSpec.class));
    if (ProtectedObjects.TASUKI.equals(
        workload.template().getMetadata().getLabels().get(ProtectedObjects.PART_OF))) {
      throw new RunbookException(
          RunbookError.TARGET_UNTOUCHABLE, Text.of("script-pod.own-workload", workload.shown()));
    }
    refuseOwnAccount(account(workload.template().getSpec()));
    return workload;
  }

  void refuseProtected() {
    ProtectedObjects.check(
        clients,
        attempt.call(),
        action(),
        new ObjectPlace("batch/v1", "Job", name, ""),
        Optional.empty());
  }

  /** Refuses the accounts of Tasuki's pods and of its logins, whatever {@code may-change} says. */
  void refuseOwnAccount(String account) {
    String user = "system:serviceaccount:" + name + ":" + account;
    Stream<KubernetesClient> logins =
        reads || attempt.call().mode() != Mode.DIAGNOSE
            ? Stream.of(reading(), changing())
            : Stream.of(reading());
    if (logins.flatMap(login -> new SelfReview(login).user().stream()).anyMatch(user::equals)
        || Listing.all(
                reading().pods().inNamespace(name),
                "",
                ProtectedObjects.PART_OF + "=" + ProtectedObjects.TASUKI,
                MOST_OBJECTS)
            .stream()
            .anyMatch(pod -> account.equals(account(pod.getSpec())))) {
      throw new RunbookException(
          RunbookError.TARGET_UNTOUCHABLE, Text.of("script-pod.own-account", name + "/" + account));
    }
  }

  /** Refuses labels by which a Service would send requests to a script's pod. */
  void refuseServed(Map<String, String> labels) {
    for (Service service :
        Listing.all(reading().services().inNamespace(name), "", "", MOST_OBJECTS)) {
      Map<String, String> selector = service.getSpec().getSelector();
      if (!selector.isEmpty() && labels.entrySet().containsAll(selector.entrySet())) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID,
            Text.of("script-job.selected", name + "/Service/" + service.getMetadata().getName()));
      }
    }
  }

  static String account(PodSpec pod) {
    return Objects.requireNonNullElse(pod.getServiceAccountName(), "default");
  }

  private String action() {
    return reads ? ReadScript.NAME : RunScript.NAME;
  }
}
