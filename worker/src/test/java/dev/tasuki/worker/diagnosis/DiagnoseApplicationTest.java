package dev.tasuki.worker.diagnosis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.activities.diagnosis.ClusterSurvey;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.configuration.installation.DiagnoseRequest;
import dev.tasuki.diagnosis.Diagnoser;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On snapshots that real kubelets gave, and on a fake API server with one empty namespace. */
final class DiagnoseApplicationTest {
  private static final Path RECORDED =
      Path.of("../libs/diagnosis/src/test/resources/faults/recorded");

  private record Result(int code, String out, String err) {}

  private final Map<String, String> environment = new HashMap<>();
  private final Set<String> methods = ConcurrentHashMap.newKeySet();
  private volatile String denied = "/nothing";
  private final Set<String> unansweredOnce = ConcurrentHashMap.newKeySet();
  private Duration forTimeouts = Duration.ofMinutes(1);
  private volatile List<String> pods = List.of();
  private volatile List<String> log = List.of();
  private volatile String usage = "";
  private final Map<String, String> lists = new ConcurrentHashMap<>();
  private List<TeamRow> teamRows = List.of();
  private Path folder;
  private HttpServer server;

  @BeforeEach
  void start(@TempDir Path temporary) throws IOException {
    folder = temporary;
    environment.put("HOME", folder.toString());
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aStoredSnapshotGivesItsCauseInBothLanguagesAndAsJson() throws IOException {
    Path file = stored("cordoned.broken");
    Result english = read(file, false);
    assertThat(english.code()).isEqualTo(1);
    assertThat(english.out())
        .containsSubsequence("Cause 1: ", "Proposed fix: ", "uncordon", "Checked: ", "Not checked");
    assertThat(Json.mapper().readTree(read(file, true).out()).at("/causes/0/kind").asText())
        .isEqualTo("node-cordoned");
    environment.put("LANG", "ja_JP.UTF-8");
    assertThat(read(file, false).out())
        .contains("原因 1: ", "修正案: ")
        .doesNotContain("A fix", "修正案: 修正案");
  }

  @Test
  void theRunbookComesFromATeamsRowOrElseFromTheShippedTable() throws IOException {
    Path file = stored("cordoned.broken");
    assertThat(read(file, false).out()).contains("Runbook: workload-diagnose -p namespace=");

    teamRows =
        List.of(
            new TeamRow(
                List.of(CauseKind.NODE_CORDONED),
                List.of(),
                "ask-platform",
                Map.of("why", "a ${cause.kind}")));

    assertThat(read(file, false).out()).contains("Runbook: ask-platform -p 'why=a node-cordoned'");
    assertThat(Json.mapper().readTree(read(file, true).out()).at("/offer/runbook").asText())
        .isEqualTo("ask-platform");
  }

  @Test
  void noCauseIsNoAllClear() throws IOException {
    Result result = read(stored("cordoned.healthy"), false);
    assertThat(result.code()).isZero();
    assertThat(result.out()).contains("not an all-clear");
  }

  @Test
  void aDamagedOrForeignFileIsRefused() throws IOException {
    Path file = stored("cordoned.broken");
    String whole = Files.readString(file);
    for (Map.Entry<String, String> wrong :
        Map.of(
                whole.substring(0, whole.length() / 2),
                "is damaged",
                whole.replace("\"objects\"", "\"things\""),
                "is damaged",
                whole.replaceFirst("\"version\" : 2", "\"version\" : 3"),
                "format version 3",
                "{\"kind\": \"List\"}",
                "is not a snapshot",
                "kind: Config",
                "is not a snapshot",
                "",
                "is not a snapshot")
            .entrySet()) {
      assertFails(read(Files.writeString(file, wrong.getKey()), false), 2, wrong.getValue());
    }
    assertFails(read(folder.resolve("absent"), false), 2, "no such file");
  }

  @Test
  void aPluginLogsInAndTheSnapshotThatIsWrittenCanBeReadAgain() throws IOException {
    plugin("echo 'a notice' >&2; echo '{\"status\": {\"token\": \"right\"}}'");
    Path file = folder.resolve("shop.json");
    assertThat(diagnose("shop", "", Optional.of(file)).out()).contains("context test");
    assertThat(methods).containsExactly("GET");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(read(file, false).code()).isZero();
  }

  @Test
  void aFileThatIsNoSnapshotIsNotReplaced() throws IOException {
    Path kubeconfig = kubeconfig("{token: right}");
    assertFails(diagnose("shop", "", Optional.of(kubeconfig)), 2, "was not replaced");
    assertThat(kubeconfig).content().contains("current-context");
  }

  @Test
  void eachFailureToLogInSaysWhatIsWrong() throws IOException {
    assertFails(diagnose("shop"), 3, "no kubeconfig");
    plugin("exit 7");
    assertFails(diagnose("shop"), 3, "exit code 7");
    kubeconfig("{exec: {command: ./absent}}");
    assertFails(diagnose("shop"), 3, "cannot be started");
    Path file = kubeconfig("{token: expired}");
    assertFails(diagnose("shop"), 3, "log in again");
    Files.writeString(file, Files.readString(file).replace("context: test", "context: prod"));
    assertFails(diagnose("shop"), 3, "no context \"prod\"");
  }

  @Test
  void whatDoesNotExistIsNotReportedAsHealthy() throws IOException {
    kubeconfig("{token: right}");
    assertFails(diagnose("shoop"), 2, "namespace \"shoop\" does not exist");
    assertFails(diagnose("shop", "Deployment/api", Optional.empty()), 2, "Deployment/api");
  }

  @Test
  void whatCannotBeReadIsNamedAndIsNoSuccess() throws IOException {
    kubeconfig("{token: right}");
    denied = "/networkpolicies";
    Result partly = diagnose("shop");
    assertThat(partly.code()).isEqualTo(3);
    assertThat(partly.out()).contains("some reads failed", "access denied: NetworkPolicy");
    denied = "/pods";
    assertFails(diagnose("shop"), 3, "may not list the pods");
    server.stop(0);
    assertFails(diagnose("shop"), 3, "cannot reach the API server");
  }

  @Test
  void aReadThatTimesOutIsTriedAgain() throws IOException {
    kubeconfig("{token: right}");
    unansweredOnce.add("/api/v1/namespaces/shop");
    Result result = diagnose("shop");
    assertThat(unansweredOnce).isEmpty();
    assertThat(result.out()).contains("No cause was found.").doesNotContain("timed out");
    assertThat(result.code()).isZero();
  }

  /** The handshake never ends, as when this process gets too little processor time for it. */
  @Test
  void aTimeoutIsTriedAgainAndCalledATimeout() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Path file = kubeconfig("{token: right}");
      Files.writeString(
          file,
          Files.readString(file)
              .replaceFirst("http://[0-9.:]+", "https://127.0.0.1:" + silent.getLocalPort()));
      forTimeouts = Duration.ZERO;
      Result result = diagnose("shop");
      assertFails(result, 3, "timed out");
      assertThat(result.err()).contains("still reading from").doesNotContain("VPN");
      for (int tries = 0; tries < 2; tries++) {
        silent.accept().close();
      }
    }
  }

  private static void assertFails(Result result, int code, String message) {
    assertThat(result.err()).contains(message);
    assertThat(result.code()).isEqualTo(code);
    assertThat(result.out()).isEmpty();
  }

  private void answer(HttpExchange exchange) throws IOException {
    methods.add(exchange.getRequestMethod());
    String path = exchange.getRequestURI().getPath();
    if (unansweredOnce.remove(path)) {
      return;
    }
    int code = 200;
    if (!"Bearer right".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      code = 401;
    } else if (path.endsWith(denied)) {
      code = 403;
    } else if (path.equals("/api/v1/namespaces/shoop")) {
      code = 404;
    }
    String query = String.valueOf(exchange.getRequestURI().getQuery());
    String items =
        path.contains("metrics.k8s.io")
            ? usage
            : path.endsWith("/pods")
                ? pods.stream()
                    .filter(
                        pod -> !query.contains("phase!=Succeeded") || !pod.contains("Succeeded"))
                    .collect(Collectors.joining(","))
                : lists.getOrDefault(path, "");
    String body =
        code != 200
            ? "{\"kind\": \"Status\", \"apiVersion\": \"v1\", \"code\": %d}".formatted(code)
            : path.equals("/api/v1/namespaces/shop")
                ? "{\"metadata\": {\"name\": \"shop\"}}"
                : "{\"metadata\": {}, \"items\": [" + items + "]}";
    if (code == 200 && path.endsWith("/log")) {
      int tail = Integer.parseInt(query.replaceFirst(".*tailLines=([0-9]+).*", "$1"));
      body = String.join("\n", log.subList(Math.max(0, log.size() - tail), log.size()));
    }
    try (exchange) {
      exchange.sendResponseHeaders(code, body.length());
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  private void plugin(String script) throws IOException {
    Path file =
        kubeconfig("{exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login}}")
            .resolveSibling("login");
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private Path kubeconfig(String user) throws IOException {
    return Files.writeString(
        Files.createDirectories(folder.resolve(".kube")).resolve("config"),
        """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: fake, user: me}}]
        clusters: [{name: fake, cluster: {server: "http://127.0.0.1:%d"}}]
        users: [{name: me, user: %s}]
        """
            .formatted(server.getAddress().getPort(), user));
  }

  private Path stored(String recording) throws IOException {
    Path file = folder.resolve(recording + ".json");
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(RECORDED.resolve(recording + ".json.gz")))) {
      new SnapshotFile(file, Locale.ENGLISH).write(Json.mapper().readValue(in, Snapshot.class));
    }
    return file;
  }

  private Result read(Path file, boolean json) {
    return run(Optional.empty(), "", Optional.of(file), json);
  }

  private Result diagnose(String namespace) {
    return diagnose(namespace, "", Optional.empty());
  }

  private Result diagnose(String namespace, String of, Optional<Path> file) {
    return run(Optional.of(namespace), of, file, false);
  }

  private Result run(Optional<String> namespace, String of, Optional<Path> file, boolean json) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new DiagnoseApplication(
                environment, new PrintWriter(out), new PrintWriter(err), forTimeouts)
            .run(
                new DiagnoseRequest(
                    namespace,
                    of,
                    file.map(Path::toString),
                    Optional.empty(),
                    Optional.empty(),
                    json,
                    List.of(),
                    false,
                    Optional.empty(),
                    new TreeMap<>(),
                    teamRows,
                    Optional.empty()));
    return new Result(code, out.toString(), err.toString());
  }

  @Test
  void aMistakeInAnEditedSnapshotIsNamedWithItsPlace() throws IOException {
    Path file = stored("cordoned.broken");
    String whole = Files.readString(file);

    Files.writeString(file, whole.replaceFirst("\"version\" : 2,", "\"version\" : 2"));
    assertFails(read(file, false), 2, "line 4");
    Files.writeString(file, whole.replaceFirst("\"kind\" : \"", "\"knd\" : \""));
    assertFails(read(file, false), 2, "/snapshot/objects/0/kind");
  }

  @Test
  void aSnapshotOfTheFirstFormatWithPlainLinesIsStillJudged() throws IOException {
    Path file = folder.resolve("old.json");
    try (InputStream in =
        new GZIPInputStream(
            Files.newInputStream(RECORDED.resolve("release-crashes.broken.json.gz")))) {
      Files.writeString(
          file,
          Json.write(
              Map.of(
                  "format",
                  "tasuki-snapshot",
                  "version",
                  1,
                  "snapshot",
                  Json.mapper().readTree(in))));
    }

    assertThat(read(file, false).out())
        .containsSubsequence("Cause 1: ", "Its log says", "FATAL", "roll back");
  }

  @Test
  void theBasisOfACauseFollowsItsEvidence() throws IOException {
    Snapshot snapshot = new SnapshotFile(stored("release-crashes.broken"), Locale.ENGLISH).read();
    ObjectNode found = Json.mapper().valueToTree(Diagnoser.of(snapshot));
    found.withObject("/causes/0/basis").put("en", "It is new.").put("ja", "新しい事象です。");
    Function<Locale, String> text =
        language ->
            new DiagnosisText(language, ZoneOffset.UTC, snapshot, new NoMetrics(Optional.empty()))
                .write(Json.convert(found, Diagnose.Output.class), "a file", false);

    assertThat(text.apply(Locale.ENGLISH))
        .containsSubsequence("Evidence:", "FATAL", "Basis: It is new.\n", "roll back");
    assertThat(text.apply(Locale.JAPANESE)).containsOnlyOnce("裏付け: 新しい事象です。\n");
  }

  private static Snapshot recorded(String namespace) {
    try (InputStream in =
        new GZIPInputStream(
            Files.newInputStream(
                RECORDED.resolveSibling("../software/" + namespace + ".json.gz").normalize()))) {
      return Json.mapper().readValue(in, Snapshot.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aWholeClusterIsListedWorstFirstAndWhatThereWasNoTimeForIsNamed() {
    List<ClusterSurvey.NamespaceState> namespaces =
        Stream.of("shop-migration-fails", "shop-healthy", "shop-redis-maxmemory", "late")
            .map(name ->
                new ClusterSurvey.NamespaceState(
                    name, name.equals("late") ? List.of("Deployment/api") : List.of(), 0, 0, 1))
            .toList();
    AtomicInteger asked = new AtomicInteger();

    ClusterDiagnosis found =
        ClusterDiagnosis.of(
            new ClusterSurvey(List.of("n2"), namespaces, List.of()),
            List.of(),
            DiagnoseApplicationTest::recorded,
            () -> asked.incrementAndGet() > 2);

    assertThat(found.isBroken()).isTrue();
    assertThat(
            new ClusterDiagnosisText(
                    Locale.ENGLISH, new NoMetrics(Optional.of("ops/prometheus:9090")))
                .write(found, "test"))
        .contains("that Prometheus")
        .doesNotContain("--prometheus");
    assertThat(
            new ClusterDiagnosisText(Locale.ENGLISH, new NoMetrics(Optional.empty()))
                .write(found, "test"))
        .containsSubsequence(
            "not Ready: n2",
            "shop-redis-maxmemory: POST /cart/*/items",
            "maxmemory",
            "shop-migration-fails:",
            "late was not diagnosed",
            "Diagnosed 3 of 4")
        .doesNotContain("shop-healthy");
  }

  @Test
  void thousandsOfFinishedPodsDoNotCrowdOutOneThatFails() throws IOException {
    kubeconfig("{token: right}");
    String pod =
        "{\"metadata\":{\"namespace\":\"shop\",\"name\":\"%s\"},\"spec\":{},\"status\":{\"phase\":\"%s\"}}";
    pods =
        Stream.concat(
                IntStream.range(0, 3_100).mapToObj(i -> pod.formatted("done-" + i, "Succeeded")),
                Stream.of(pod.formatted("waits", "Pending")))
            .toList();

    Result result = diagnose("shop");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).contains("Pod/waits").doesNotContain("too many");
  }

  @Test
  void aLongLogIsReadBackToItsFirstError() throws IOException {
    kubeconfig("{token: right}");
    pods =
        List.of(
            """
            {"metadata":{"namespace":"shop","name":"api"},"spec":{"containers":[{"name":"main"}]},
             "status":%s}\
            """
                .formatted(
                    Files.readString(
                        Path.of(
                            System.getProperty("tasuki.home", ".."),
                            "sandbox/src/main/resources/dev/tasuki/sandbox/recorded/pod/ready.json"))));
    // The errors still go on when the answer is given, however busy the machine is.
    Instant start = Instant.now();
    log =
        IntStream.range(0, 10_100)
            .mapToObj(i ->
                start.plusMillis(50L * i)
                    + (i == 0 ? " ERROR the tariff is empty" : " ERROR no price"))
            .toList();

    Result result = diagnose("shop");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).contains("the tariff is empty").doesNotContain("only back to");
  }

  @Test
  void withoutAPrometheusTheMetricsApiShowsAContainerAtItsLimit() throws IOException {
    kubeconfig("{token: right}");
    pods =
        List.of(
            """
            {"metadata":{"namespace":"shop","name":"api"},"spec":{"containers":[{"name":"main","resources":{"limits":{"cpu":"200m"}}}]},
             "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}\
            """);
    assertThat(diagnose("shop").out())
        .contains("metrics, since no series were found")
        .doesNotContain("Leads");

    usage =
        """
        {"metadata":{"namespace":"shop","name":"api"},"containers":[{"name":"main","usage":{"cpu":"198000000n","memory":"20Mi"}}]}\
        """;
    Result result = diagnose("shop");

    assertThat(result.code()).isZero();
    assertThat(result.out())
        .containsSubsequence(
            "Leads",
            "is 198m, and its limit is 200m",
            "from metrics API",
            "no series was read: requests, errors, latency");
  }

  @Test
  void aNamedWorkloadLeadsToWhatRefersToItAndTheRestOfThatSpecIsNotKept() throws IOException {
    kubeconfig("{token: right}");
    lists.put(
        "/apis",
        """
        {"metadata":{"name":"keda.sh"},"versions":[{"version":"v1alpha1","resources":[{"resource":"scaledobjects",
         "responseKind":{"kind":"ScaledObject"},"scope":"Namespaced","subresources":[{"subresource":"status"}]}]}]}\
        """);
    lists.put(
        "/apis/apps/v1/namespaces/shop/deployments",
        """
        {"metadata":{"namespace":"shop","name":"mailer"},"spec":{"replicas":0}}\
        """);
    lists.put(
        "/apis/keda.sh/v1alpha1/namespaces/shop/scaledobjects",
        """
        {"metadata":{"namespace":"shop","name":"mail","annotations":{"note":"private"}},
         "spec":{"scaleTargetRef":{"name":"mailer"},"triggers":[{"metadata":{"host":"private"}}]},
         "status":{"conditions":[{"type":"Ready","status":"False","reason":"ScaledObjectCheckFailed"}]}}\
        """);
    Path file = folder.resolve("shop.json");

    Result result = diagnose("shop", "Deployment/mailer", Optional.of(file));

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).contains("ScaledObject/mail", "ScaledObjectCheckFailed");
    assertThat(file).content().doesNotContain("private");
  }

  @Test
  void aScheduleIsReadAlthoughItsKindHasNoStatusSubresource() throws IOException {
    kubeconfig("{token: right}");
    lists.put(
        "/apis",
        """
        {"metadata":{"name":"velero.io"},"versions":[{"version":"v1","resources":[{"resource":"schedules",
         "responseKind":{"kind":"Schedule"},"scope":"Namespaced","verbs":["get","list"]}]}]}\
        """);
    lists.put(
        "/apis/velero.io/v1/namespaces/shop/schedules",
        """
        {"metadata":{"namespace":"shop","name":"daily"},"spec":{"schedule":"0 2 * * *","paused":true},
         "status":{"phase":"Enabled","lastBackup":"%s"}}\
        """
            .formatted(Instant.now().minus(Duration.ofDays(3))));

    assertThat(diagnose("shop").out()).contains("Cause 1: Schedule.velero.io/daily is suspended");
  }

  @Test
  void aKindOfCustomResourceThatMayNotBeListedIsNamedAndIsNoFailure() throws IOException {
    kubeconfig("{token: right}");
    denied = "/httproutes";

    Result result = diagnose("shop");

    assertThat(result.code()).isZero();
    assertThat(result.out()).contains("access denied: HTTPRoute.gateway.networking.k8s.io");
  }
}
