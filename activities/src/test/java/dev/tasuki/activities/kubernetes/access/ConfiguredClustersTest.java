package dev.tasuki.activities.kubernetes.access;

import static dev.tasuki.activities.dispatch.RefusedCalls.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.FailureMapper;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.kubernetes.node.CordonNodeHandler;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import io.temporal.failure.ApplicationFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ConfiguredClustersTest {
  private static final String NAME = Calls.CLUSTER.name();

  @TempDir Path folder;

  @AutoClose private final RecordingApi api = new RecordingApi();

  private static ConfiguredClusters clusters(ClusterSettings cluster) {
    return new ConfiguredClusters(
        new TreeMap<>(Map.of(cluster.name(), cluster)),
        (_, login) -> {
          throw new AssertionError(login);
        },
        Outbound.UNSET,
        (_, _, _) -> {});
  }

  private ConfiguredClusters twoIdentities() throws IOException {
    return clusters(
        RecordingApi.cluster(
            NAME,
            RecordingApi.access(folder, api.url(), "reads"),
            Optional.of(RecordingApi.access(folder, api.url(), "changes"))));
  }

  static Stream<Arguments> brokenKubeconfigs() {
    String whole =
        """
        apiVersion: v1
        kind: Config
        clusters: [ { name: c, cluster: { server: "https://127.0.0.1:1" } } ]
        users: [ { name: u, user: { token: s3cr3t } } ]
        contexts: [ { name: x, context: { cluster: c, user: u } } ]
        current-context: x
        """;
    return Stream.of(
        arguments("{ users: [ { user: { token: s3cr3t", "cannot be parsed"),
        arguments(whole.replace("s3cr3t } } ]", "\"s3cr3t"), "cannot be parsed"),
        arguments("users: s3cr3t", "cannot be parsed"),
        arguments("", "kubeconfig"),
        arguments(whole.replace(": x", ": other"), "has no context \"x\""),
        arguments(whole.replace("cluster: c,", "cluster: d,"), "names no API server"),
        arguments(
            whole.replace(
                "token: s3cr3t", "client-certificate-data: s3cr3t, client-key-data: s3cr3t"),
            "a certificate or the client key"));
  }

  @ParameterizedTest
  @MethodSource("brokenKubeconfigs")
  void aBrokenKubeconfigIsNamedIsNotRetriedAndIsNeverQuoted(String text, String said)
      throws IOException {
    Path file = Files.writeString(folder.resolve("kubeconfig"), text);
    ClusterAccess access =
        ClusterAccess.of(new ClusterAccess.Login.Kubeconfig(List.of(file), Optional.of("x")));
    try (ConfiguredClusters clusters =
        clusters(RecordingApi.cluster(NAME, access, Optional.empty()))) {
      Exception thrown = catchException(() -> clusters.of(NAME, Identity.READ));
      ApplicationFailure failure =
          new FailureMapper(List.of(new KubernetesFailures()))
              .map(thrown, new FailureMapper.Progress("kubernetes.get", false, false));

      assertThat(failure.getType()).isEqualTo("TSK411");
      assertThat(failure.isNonRetryable()).isTrue();
      assertThat(thrown)
          .hasMessageContainingAll(said, NAME)
          .hasMessageNotContaining("s3cr3t")
          .hasNoCause();
      ClusterSettings cluster = RecordingApi.cluster(NAME, access, Optional.empty());
      assertThat(ClusterCheckup.brief(cluster, clusters, Locale.ENGLISH).look().getFirst().line())
          .startsWith("clusters." + NAME + ".kubeconfig: ")
          .contains(said);
    }
  }

  @Test
  void oneIdentityReadsAndAnotherChanges() throws IOException {
    RecordingAttempt attempt = new RecordingAttempt(Calls.of("node", "n1"));
    try (ConfiguredClusters clusters = twoIdentities()) {
      new CordonNodeHandler(clusters).act(new CordonNode.Input("n1"), attempt);
    }

    assertThat(api.requests())
        .extracting(RecordingApi.Request::method, RecordingApi.Request::token)
        .containsExactly(tuple("GET", "reads"), tuple("PATCH", "changes"));
  }

  @Test
  void aChangeCarriesItsAuditIdAndAReadCarriesNone() throws IOException {
    RecordingAttempt attempt = new RecordingAttempt(Calls.of("node", "n1"));
    try (ConfiguredClusters clusters = twoIdentities()) {
      ActionHandler<CordonNode.Input, CordonNode.Output> handler = new CordonNodeHandler(clusters);
      handler.act(new CordonNode.Input("n1"), attempt);
      handler.act(new CordonNode.Input("n1"), attempt);
    }

    List<String> sent = api.requests().stream().map(RecordingApi.Request::auditId).toList();
    assertThat(attempt.auditIds())
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(id -> id.length() <= 64);
    assertThat(sent).containsExactly("", attempt.auditIds().get(0), "", attempt.auditIds().get(1));
  }

  @Test
  void whoDiagnosesNeverLoadsTheIdentityThatChanges() throws IOException {
    ActionCall call = Calls.diagnosing(Calls.of("node", "n1"));
    try (ConfiguredClusters clusters = twoIdentities()) {
      new CordonNodeHandler(clusters).look(new CordonNode.Input("n1"), new RecordingAttempt(call));

      assertThatThrownBy(() -> clusters.changing(call)).hasMessageContaining("only diagnoses");
      assertThat(clusters.opened(NAME, Identity.READ)).isTrue();
      assertThat(clusters.opened(NAME, Identity.CHANGE)).isFalse();
    }
    assertThat(api.requests()).extracting(RecordingApi.Request::token).containsOnly("reads");
  }

  @Test
  void aClusterThatNobodyChangesIsOnlyRead() throws IOException {
    RecordingAttempt attempt = new RecordingAttempt(Calls.of("node", "n1"));
    try (ConfiguredClusters clusters =
        clusters(
            RecordingApi.cluster(
                NAME, RecordingApi.access(folder, api.url(), "reads"), Optional.empty()))) {
      assertRefused(
              RunbookError.TARGET_UNCONFIGURED,
              () -> new CordonNodeHandler(clusters).act(new CordonNode.Input("n1"), attempt))
          .hasMessageContaining("write \"change\" under clusters.prod-a");
    }
    assertThat(api.requests()).extracting(RecordingApi.Request::method).containsOnly("GET");
  }

  @Test
  void aTokenFileIsReadAnewForEachRequestAndNothingElseOfTheKubeconfigsUserIsSent()
      throws IOException {
    Path token = Files.writeString(folder.resolve("token"), "first\n");
    ClusterAccess base = RecordingApi.access(folder, api.url(), "reads");
    ClusterAccess access =
        new ClusterAccess(
            base.login(), Optional.of(token), Optional.empty(), Optional.empty(), Optional.empty());
    try (ConfiguredClusters clusters =
        clusters(RecordingApi.cluster(NAME, access, Optional.empty()))) {
      var node = clusters.of(NAME, Identity.READ).nodes().withName("n1");
      node.get();
      Files.writeString(token, "second");
      node.get();
      Files.delete(token);
      assertRefused(RunbookError.TARGET_UNCONFIGURED, node::get)
          .hasMessageContaining("the token file \"" + token);
    }
    assertThat(api.requests())
        .extracting(RecordingApi.Request::token)
        .containsExactly("first", "second");
  }

  private ConfiguredClusters onEks(AtomicInteger made) {
    ClusterAccess access =
        new ClusterAccess(
            new Login.Eks("shop", "eu-west-1", Optional.empty()),
            Optional.empty(),
            Optional.of(api.url()),
            Optional.empty(),
            Optional.empty());
    ClusterSettings cluster = RecordingApi.cluster(NAME, access, Optional.empty());
    return new ConfiguredClusters(
        new TreeMap<>(Map.of(NAME, cluster)),
        (account, login) ->
            new EksTokens.Token(
                account + "-" + login.cluster() + "-" + made.incrementAndGet(), Instant.MAX),
        Outbound.UNSET,
        (_, _, _) -> {});
  }

  @Test
  void aTokenThatIsRefusedIsMadeAnewOnce() {
    AtomicInteger made = new AtomicInteger();
    api.refuses("shop-shop-1");
    try (ConfiguredClusters clusters = onEks(made)) {
      var node = clusters.of(NAME, Identity.READ).nodes().withName("n1");
      assertThat(node.get()).isNotNull();
      assertThat(node.get()).isNotNull();
    }
    assertThat(api.requests())
        .extracting(RecordingApi.Request::token)
        .containsExactly("shop-shop-1", "shop-shop-2", "shop-shop-2");
  }

  @Test
  void aTokenThatIsRefusedAgainIsAFailure() {
    AtomicInteger made = new AtomicInteger();
    for (int number = 1; number < 100; number++) {
      api.refuses("shop-shop-" + number);
    }
    Throwable thrown;
    try (ConfiguredClusters clusters = onEks(made)) {
      var node = clusters.of(NAME, Identity.READ).nodes().withName("n1");
      thrown = catchThrowable(node::get);
    }
    assertThat(new KubernetesFailures().read(thrown))
        .get()
        .isInstanceOfSatisfying(
            TargetFailure.Refused.class,
            refused -> assertThat(refused.code()).isEqualTo(RunbookError.TARGET_DENIED));
    assertThat(api.requests()).hasSize(2);
  }

  @Test
  void whatAnIdentityMayDoToMakeMoreOfItselfIsFound() throws IOException {
    api.trusts("changes");
    try (ConfiguredClusters clusters = twoIdentities()) {
      assertThat(Escalation.held(clusters.of(NAME, Identity.READ))).isEmpty();
      assertThat(Escalation.held(clusters.of(NAME, Identity.CHANGE)))
          .containsExactly(
              "escalate clusterroles",
              "escalate roles",
              "bind clusterroles",
              "bind roles",
              "impersonate users",
              "impersonate serviceaccounts");
    }
  }

  @Test
  void whatIsClosedIsNotOpenedAgain() throws IOException {
    ConfiguredClusters clusters = twoIdentities();
    clusters.of(NAME, Identity.READ);
    clusters.close();

    assertThatThrownBy(() -> clusters.of(NAME, Identity.READ))
        .hasMessage("the worker is stopping; nothing was sent");
  }
}
