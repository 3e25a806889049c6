package dev.tasuki.diagnosis.capacity;

import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Objects in the shapes of the API, written as JSON with single quotes. */
final class ClusterBuilder {
  private static final Instant NOW = Instant.parse("2026-11-22T09:00:00Z");
  private final List<ApiObject> objects = new ArrayList<>();

  ClusterBuilder add(String kind, String name, String metadata, String fields) {
    String json =
        "{'kind':'%s','metadata':{'name':'%s',%s},%s}"
            .formatted(
                kind,
                name,
                metadata.isEmpty() ? "'creationTimestamp':'2026-11-22T08:00:00Z'" : metadata,
                fields);
    objects.add(Json.read(json.replace('\'', '"'), ApiObject.class));
    return this;
  }

  /** Ready, with 4 CPUs and 16Gi, in the managed node group "workers". */
  ClusterBuilder nodes(String... names) {
    for (String name : names) {
      add(
          "Node",
          name,
          "'labels':{'eks.amazonaws.com/nodegroup':'workers'}",
          "'status':{'allocatable':{'cpu':'4','memory':'16777216Ki'},'conditions':[{'type':'Ready','status':'True'}]}");
    }
    return this;
  }

  /** A Ready pod of the Deployment of that name, on n1. */
  ClusterBuilder pod(String app, String requests) {
    return add(
        "Pod",
        app + "-7c9d8-x2x4z",
        "'namespace':'shop','labels':{'pod-template-hash':'7c9d8','app.kubernetes.io/name':'%1$s'},'ownerReferences':[{'kind':'ReplicaSet','name':'%1$s-7c9d8'}]"
            .formatted(app),
        "'spec':{'nodeName':'n1','containers':[{'resources':{'requests':{%s}}}]},'status':{'conditions':[{'type':'Ready','status':'True'}]}"
            .formatted(requests));
  }

  ClusterBuilder warning(String about, String reason, String message) {
    return add(
        "Event",
        about + ".1",
        "",
        "'involvedObject':{'name':'%s'},'reason':'%s','message':'%s','lastTimestamp':'2026-11-22T08:58:00Z'"
            .formatted(about, reason, message));
  }

  ClusterObjects build(String... unread) {
    return new ClusterObjects(NOW, objects, List.of(unread));
  }
}
