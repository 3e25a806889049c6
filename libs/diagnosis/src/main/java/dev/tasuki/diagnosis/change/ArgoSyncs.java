package dev.tasuki.diagnosis.change;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Read;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The history of an Argo CD Application. Its manifests are not in the Kubernetes API; what it last
 * applied to an object is in that object's last-applied copy.
 */
public final class ArgoSyncs {
  private static final String USUAL_NAMESPACE = "argocd";

  private ArgoSyncs() {}

  /** The read of the Application that manages the object, if one does. */
  public static Optional<Read.One> application(ApiObject object) {
    JsonNode by = object.json().path(ApiObject.MANAGED_BY);
    String namespace = by.path("namespace").asText();
    String home = namespace.isEmpty() ? USUAL_NAMESPACE : namespace;
    String name = by.path("name").asText();
    boolean valid =
        home.matches("[a-z0-9][-a-z0-9]{0,62}") && name.matches("[a-z0-9][-a-z0-9.]{0,252}");
    return valid && by.path("tool").asText().equals("argocd")
        ? Optional.of(new Read.One("Application", home, name))
        : Optional.empty();
  }

  /** The syncs of the Applications that manage these objects. */
  static Stream<Change> of(Cluster cluster, Stream<ApiObject> objects) {
    return objects
        .flatMap(object -> application(object).stream())
        .distinct()
        .flatMap(read -> cluster.find(read.kind(), read.namespace(), read.name()).stream())
        .flatMap(ArgoSyncs::of);
  }

  private static Stream<Change> of(ApiObject application) {
    List<Change> syncs = new ArrayList<>();
    String before = "";
    for (JsonNode sync : application.list("/status/history")) {
      Instant at = ApiFields.time(sync.path("deployedAt"));
      String by = sync.at("/initiatedBy/username").asText("argocd");
      syncs.add(new Difference("revision", before, revision(sync)).asChange(application, at, by));
      before = revision(sync);
    }
    return syncs.stream();
  }

  /** Returns the revision of each source, with commit hashes abbreviated as in Git. */
  private static String revision(JsonNode sync) {
    return (sync.has("revisions")
            ? String.join(", ", ApiFields.texts(sync.path("revisions")))
            : sync.path("revision").asText())
        .replaceAll("\\b([0-9a-f]{7})[0-9a-f]{33}\\b", "$1");
  }
}
