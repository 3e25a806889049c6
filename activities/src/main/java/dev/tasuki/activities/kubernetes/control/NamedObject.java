package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.read.ApiPaths;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Reads the object that a runbook names, with its managed fields. */
public final class NamedObject {
  private NamedObject() {}

  /**
   * An object of any kind.
   *
   * @param apiVersion empty for a kind of Kubernetes itself
   */
  public static JsonNode read(
      KubernetesClient client, String apiVersion, String kind, String namespace, String name) {
    String version =
        apiVersion.isEmpty()
            ? ReviewedKinds.find(kind)
                .orElseThrow(() ->
                    new RunbookException(
                        RunbookError.INPUT_INVALID, Text.of("control.needs-version", kind)))
                .apiVersion()
            : apiVersion;
    return new ObjectReads(client)
        .get(ApiPaths.definition(client, version, kind), namespace, name)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_NOT_FOUND, Text.of("control.no-object", kind, name)));
  }
}
