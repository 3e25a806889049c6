package dev.tasuki.diagnosis.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseNodeLoad;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseNodeLoad.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Metrics are in the units of metrics-server: nanocores and kibibytes. */
final class NodeLoadRulesTest {
  private final ClusterBuilder cluster = new ClusterBuilder().nodes("n1", "n2");

  private DiagnoseNodeLoad.Output judge(String resource) {
    ClusterObjects objects = cluster.build();
    return new NodeLoadRules(
            objects,
            objects.all("Node").findFirst().orElseThrow(),
            new DiagnoseNodeLoad.Input("n1", resource, 80))
        .judge();
  }

  private static String usage(long milliCpu) {
    return "'usage':{'cpu':'%dn','memory':'1048576Ki'}".formatted(milliCpu * 1_000_000);
  }

  @ParameterizedTest
  @CsvSource({
    "3900,200,500m,2500,WORKLOAD,api",
    "3900,3000,500m,2500,WORKLOAD,''",
    "3900,200,3500m,3600,CROWDED,''",
    "3900,200,500m,600,SYSTEM,''",
    "2900,200,500m,2500,CALM,''"
  })
  void aPodIsBlamedForWhatItUsesBeyondItsRequestAndMovedOnlyWhereThereIsRoom(
      long here, long there, String request, long used, Kind cause, String moved) {
    cluster.add("NodeMetrics", "n1", "", usage(here)).add("NodeMetrics", "n2", "", usage(there));
    cluster.pod("api", "'cpu':'%s'".formatted(request));
    cluster.add(
        "PodMetrics",
        "api-7c9d8-x2x4z",
        "'namespace':'shop'",
        "'containers':[{%s}]".formatted(usage(used)));
    DiagnoseNodeLoad.Output found = judge("cpu");
    assertThat(found.cause()).isEqualTo(cause);
    assertThat(found.deployment()).isEqualTo(moved);
    assertThat(found.details().causes())
        .hasSize(cause == Kind.CALM ? 0 : 1)
        .allSatisfy(it ->
            assertThat(found.finding().english())
                .isEqualTo(
                    it.evidence().getFirst().english()
                        + " "
                        + it.summary().english()
                        + " "
                        + it.advice().english()));
    assertThat(found.finding().english()).contains("shop/api-7c9d8-x2x4z");
  }

  @Test
  void missingMetricsAreNeitherCalmNorTheSystemsFault() {
    cluster.pod("api", "'cpu':'1'");
    assertThat(judge("cpu").cause()).isEqualTo(Kind.UNMEASURED);
    cluster.add("NodeMetrics", "n1", "", usage(3900));
    assertThat(judge("cpu").cause()).isEqualTo(Kind.UNMEASURED);
  }

  @Test
  void anAlertAboutTheDiskIsNotAnsweredByCpuAndMemory() {
    cluster
        .add("NodeMetrics", "n1", "", usage(100))
        .warning(
            "n1", "FreeDiskSpaceFailed", "Failed to garbage collect required amount of images");
    assertThat(judge("io").cause()).isEqualTo(Kind.IO);
    assertThat(judge("disk").cause()).isEqualTo(Kind.DISK);
    assertThat(judge("disk").finding().english()).contains("stats/summary", "FreeDiskSpaceFailed");
  }
}
