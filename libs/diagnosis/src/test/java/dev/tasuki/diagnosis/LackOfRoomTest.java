package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LackOfRoomTest {
  private final WrittenCluster cluster = new WrittenCluster().running("api", "").service("api");

  @ParameterizedTest
  @CsvSource({
    "write /data/segment-7,true",
    "POST /upload,true",
    "write /tmp/sort,false",
    "write /data/cache/a,false",
    "inotify_add_watch,false"
  })
  void aFullDiskLeadsToTheClaimThatHoldsTheFile(String doing, boolean ofClaim) {
    String grow = "volume PersistentVolumeClaim/data grow-volume";
    cluster
        .with("PersistentVolumeClaim/data", "status: {phase: Bound, capacity: {storage: 8Gi}}")
        .running(
            "store",
            """
            containers: [{name: main, volumeMounts: [{name: d, mountPath: /data}, {name: c, mountPath: /data/cache}]}],
            volumes: [{name: d, persistentVolumeClaim: {claimName: data}}, {name: c, emptyDir: {}}]\
            """);
    assertThat(cluster.causes("")).isEmpty();
    cluster.logging("store", "ERROR " + doing + ": no space left on device");
    assertThat(cluster.causes("").contains(grow)).isEqualTo(ofClaim);
    assertThat(cluster.crashing("store").causes("").contains(grow)).isEqualTo(ofClaim);
    assertThat(cluster.finding("").contains("(8Gi) is full")).isEqualTo(ofClaim);
  }

  private void unplaced(String name, String why) {
    cluster
        .owned("Pod/" + name, "ReplicaSet/api")
        .with(
            "Pod/" + name,
            """
            spec: {containers: [{name: main, resources: {requests: {cpu: '9', memory: 90Gi}}}]},
            status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', message: "0/1 nodes are available: %s."}]}\
            """,
            why);
  }

  @Test
  void everyResourceThatIsLackingIsNamed() {
    cluster.with(
        "Node/a",
        "status: {allocatable: {cpu: '4', memory: 16Gi}, conditions: [{type: Ready, status: 'True'}]}");
    unplaced("large", "1 Insufficient cpu, 1 Insufficient memory");
    assertThat(cluster.finding(""))
        .contains("cpu 9, more than any node has", "memory 90Gi, which no node has");
  }

  @Test
  void thePodsWithoutANodeAreCounted() {
    cluster.with("Deployment/api", "spec: {replicas: 3}");
    unplaced("second", "1 node(s) didn't match pod anti-affinity rules");
    unplaced("third", "1 node(s) didn't match pod anti-affinity rules");
    assertThat(cluster.finding("")).contains("no node for 2 of them");
  }
}
