package dev.tasuki.activities.kubernetes.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.dispatch.FailureReader;
import dev.tasuki.activities.dispatch.FaultyServer;
import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.kubernetes.access.KubernetesFailures;
import dev.tasuki.activities.kubernetes.access.WorkersClient;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The Kubernetes client repeats no change, whatever becomes of it. */
class KubernetesSendsOnceTest {
  private static final String NODE =
      "application/json\n{\"kind\":\"Node\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"n1\"}}";

  private static KubernetesClient client(String url) {
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(url)
            .withDisableHostnameVerification(true)
            .build();
    return WorkersClient.of(config);
  }

  private static Optional<TargetFailure> read(Throwable thrown) {
    return Stream.<FailureReader>of(new KubernetesFailures(), new NetworkFailures())
        .flatMap(reader -> reader.read(thrown).stream())
        .findFirst();
  }

  private static void once(FaultyServer.Manner manner, Consumer<KubernetesClient> change)
      throws IOException {
    try (FaultyServer server =
            new FaultyServer(manner, NODE, request -> !request.startsWith("GET"));
        KubernetesClient client = client(server.url())) {
      // A connection that is open already is where clients like to try once more.
      assertThat(client.nodes().withName("n1").get()).isNotNull();
      Throwable thrown = catchThrowable(() -> change.accept(client));
      assertThat(server.changes()).isEqualTo(1);
      assertThat(read(thrown)).containsInstanceOf(TargetFailure.Unanswered.class);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aPatchIsSentOnce(FaultyServer.Manner manner) throws IOException {
    once(
        manner,
        client ->
            new Patching(client)
                .send("/api/v1/nodes/n1", PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{}}"));
  }

  @ParameterizedTest
  @EnumSource
  void anApplyIsSentOnce(FaultyServer.Manner manner) throws IOException {
    once(
        manner,
        client ->
            new Patching(client)
                .send("/api/v1/nodes/n1", PatchContext.of(PatchType.SERVER_SIDE_APPLY), "{}"));
  }

  @ParameterizedTest
  @EnumSource
  void aDeletionIsSentOnce(FaultyServer.Manner manner) throws IOException {
    once(
        manner,
        client -> client.raw("/api/v1/nodes/n1", "DELETE", new DeleteOptionsBuilder().build()));
  }

  @ParameterizedTest
  @EnumSource
  void anEvictionIsSentOnce(FaultyServer.Manner manner) throws IOException {
    once(manner, client -> client.raw("/api/v1/namespaces/shop/pods/api-1/eviction", "POST", "{}"));
  }
}
