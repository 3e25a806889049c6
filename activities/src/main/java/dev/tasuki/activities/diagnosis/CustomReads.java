package dev.tasuki.activities.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads custom resources. A kind that is not served has none. */
record CustomReads(KubernetesClient client, Redaction redaction) {
  private static final int OBJECTS = 500;

  /** Each becomes a part of a path. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][-A-Za-z0-9.]{0,252}");

  /** The namespaced kinds, each in its preferred version. */
  List<ApiObject> kinds() {
    JsonNode groups;
    try {
      groups = new ObjectReads(client).discovery().path("items");
    } catch (KubernetesClientException e) {
      return leftOut(e);
    }
    List<ApiObject> kinds = new ArrayList<>();
    for (JsonNode group : groups) {
      String name = group.at("/metadata/name").asText();
      for (JsonNode resource :
          isBuiltIn(name) ? List.<JsonNode>of() : group.at("/versions/0/resources")) {
        kind(name, group.at("/versions/0/version").asText(), resource).ifPresent(kinds::add);
      }
    }
    return kinds;
  }

  private static boolean isBuiltIn(String group) {
    return !group.contains(".")
        || (group.endsWith(".k8s.io")
            && !group.startsWith("gateway.")
            && !group.startsWith("snapshot."));
  }

  private static Optional<ApiObject> kind(String group, String version, JsonNode resource) {
    String plural = resource.path("resource").asText();
    String kind = resource.at("/responseKind/kind").asText();
    boolean hasStatus =
        resource.path("subresources").findValuesAsText("subresource").contains("status");
    if ((!hasStatus && !ApiFields.texts(resource.path("verbs")).contains("list"))
        || !resource.path("scope").asText().equals("Namespaced")
        || !Stream.of(group, version, plural, kind).allMatch(NAME.asMatchPredicate())) {
      return Optional.empty();
    }
    ObjectNode object =
        Json.mapper()
            .createObjectNode()
            .put("kind", Read.CustomKinds.KIND)
            .put("group", group)
            .put("version", version)
            .put("plural", plural)
            .put("hasStatus", hasStatus)
            .put("name", kind);
    object.putObject("metadata").put("name", plural + "." + group);
    return Optional.of(new ApiObject(object));
  }

  /** The first of them, if there are many. */
  List<ApiObject> list(Read.Custom read) {
    ResourceDefinitionContext of =
        new ResourceDefinitionContext.Builder()
            .withGroup(read.group())
            .withVersion(read.version())
            .withKind(read.name())
            .withPlural(read.plural())
            .withNamespaced(!read.namespace().isEmpty())
            .build();
    List<ApiObject> kept = new ArrayList<>();
    try {
      var _ =
          new ObjectReads(client)
              .list(
                  of,
                  new ObjectReads.Wanted(read.namespace(), "", "", OBJECTS),
                  item -> kept.add(redaction.of(read.kind(), CustomFields.of(read.kind(), item))));
    } catch (KubernetesClientException e) {
      return leftOut(e);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_INVALID || kept.isEmpty()) {
        throw e;
      }
    }
    return kept;
  }

  private static List<ApiObject> leftOut(KubernetesClientException e) {
    if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
      throw e;
    }
    return List.of();
  }
}
