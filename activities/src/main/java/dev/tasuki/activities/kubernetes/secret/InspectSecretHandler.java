package dev.tasuki.activities.kubernetes.secret;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.NamedObject;
import dev.tasuki.activities.kubernetes.usage.ClusterInventory;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.kubernetes.secret.InspectSecret.Input;
import dev.tasuki.catalogue.kubernetes.secret.InspectSecret.Output;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a Secret if it may, and the ExternalSecret that writes it. */
public record InspectSecretHandler(KubernetesClients clients)
    implements ReadingHandler<Input, Output> {
  private static final ApiObject NONE = new ApiObject(MissingNode.getInstance());

  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    Optional<ApiObject> secret = ifAllowed(client, input);
    List<ApiObject> writers =
        new ClusterInventory(client)
            .custom("external-secrets.io", "ExternalSecret", input.namespace()).stream()
                .filter(one -> one.at("/spec/target/name").asText(one.name()).equals(input.name()))
                .filter(one -> !one.text("/spec/target/creationPolicy").equals("None"))
                .toList();
    if (writers.size() > 1) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("secret.several-writers", input.name(), writers.getFirst(), writers.getLast()));
    }
    ApiObject external = writers.isEmpty() ? NONE : writers.getFirst();
    return new Output(
        secret.map(InspectSecretHandler::fingerprint).orElse(""),
        writers.isEmpty() ? secret.map(InspectSecretHandler::controller).orElse("") : "",
        secret.orElse(NONE).at("/immutable").asBoolean() || neverRefreshes(external),
        external.name(),
        external.text("/apiVersion"),
        store(external),
        FlatFields.text(external.text("/status/syncedResourceVersion"), 200),
        external
            .condition("Ready", "False")
            .map(ready -> FlatFields.text(ready.path("reason").asText(), 200))
            .orElse(""));
  }

  /** The kind and name of what would overwrite a new value; empty if nothing is known to. */
  static String controller(ApiObject secret) {
    String certificate = secret.annotation("cert-manager.io/certificate-name");
    return FlatFields.text(
        certificate.isEmpty() ? secret.owner() : "Certificate/" + certificate, 320);
  }

  private static Optional<ApiObject> ifAllowed(KubernetesClient client, Input input) {
    try {
      return Optional.of(
          new ApiObject(NamedObject.read(client, "v1", "Secret", input.namespace(), input.name())));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * The UID is the salt. These actions put it into no history, so no guess can be checked there.
   */
  private static String fingerprint(ApiObject secret) {
    String digest =
        Json.digest(
            List.of(
                secret.text("/metadata/uid"), new TreeMap<>(ApiFields.map(secret.at("/data")))));
    return digest.substring(digest.length() - 12);
  }

  private static boolean neverRefreshes(ApiObject external) {
    String policy = external.text("/spec/refreshPolicy");
    return external.at("/spec/target/immutable").asBoolean()
        || policy.equals("CreatedOnce")
        || (!policy.equals("OnChange")
            && external.text("/spec/refreshInterval").matches("(0+[hms]?)+"));
  }

  private static String store(ApiObject external) {
    return Stream.of("/spec/data", "/spec/dataFrom")
        .flatMap(list -> external.list(list).stream())
        .map(entry -> entry.path("sourceRef"))
        .filter(source -> !source.has("generatorRef"))
        .map(source ->
            source.has("storeRef") ? source.path("storeRef") : external.at("/spec/secretStoreRef"))
        .map(store -> store.path("kind").asText("SecretStore") + "/" + store.path("name").asText())
        .findFirst()
        .orElse("");
  }
}
