package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import io.temporal.worker.MetricsType;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules and dashboards of {@code deploy/monitoring} against the metrics that processes print. */
@OnlyInLongSuite
@Tag(LongSuite.INCIDENTS)
final class MonitoringIT {
  private static final Path MONITORING =
      TestingTasuki.home().resolve("deploy").resolve("monitoring");
  private static final Pattern METRIC = Pattern.compile("\\b(tasuki|temporal)_[a-z0-9_]+");
  private static final Pattern SERIES = Pattern.compile("^[a-z][a-z0-9_]+", Pattern.MULTILINE);
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  private final HttpClient http = HttpClient.newHttpClient();

  @TempDir Path folder;

  @Test
  void whatRulesAndDashboardsNameIsPrintedAndTellsWhatWaitsForWhom() throws Exception {
    try (Sandbox sandbox = sandbox()) {
      sandbox.slack().fake().throttle("chat.postMessage", Integer.MAX_VALUE, 1);
      Recovery recovery = Recovery.ofSomeNode(sandbox);
      var _ = recovery.awaitApprovalRequest(recovery.alert());
      beginNeverGood(sandbox);
      // A counter is printed once it has counted something.
      assertThat(get(sandbox.starterUrl() + "/api/v1/runs")).contains("TSK310");
      NavigableSet<String> named = named();
      assertThat(named).contains("tasuki_runs", "tasuki_untold_runs", "tasuki_worker_polling");
      assertThat(Await.until(PATIENCE, () -> missing(named, metrics(sandbox)).isEmpty()))
          .as("not printed: %s", missing(named, metrics(sandbox)))
          .isTrue();
      assertThat(metrics(sandbox))
          .contains(
              "tasuki_runs{state=\"held\"} 1.0\n",
              "tasuki_questions{group=\"@sre-oncall\",runbook=\"node-replace\"} 1.0\n",
              "tasuki_holds{group=\"@sre-oncall\",runbook=\"never-good\"} 1.0\n",
              "tasuki_locks 1.0\n");

      sandbox.slack().fake().throttle("chat.postMessage", 0, 0);
      assertThat(Await.until(PATIENCE, () -> !metrics(sandbox).contains("tasuki_untold_runs{")))
          .as("people are told again once Slack is back")
          .isTrue();
    }
  }

  private Sandbox sandbox() throws IOException {
    Sandbox sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")));
    OwnRunbook.install("never-good", folder, sandbox);
    sandbox.startApplications();
    return sandbox;
  }

  private static void beginNeverGood(Sandbox sandbox) {
    var _ = ManualStart.execute(sandbox, "never-good", Map.of("good", false), "to see it held");
  }

  private String metrics(Sandbox sandbox) {
    return Stream.of(sandbox.ports().starterManagement(), sandbox.ports().workerManagement())
        .map(port -> get("http://127.0.0.1:" + port + "/metrics"))
        .collect(Collectors.joining());
  }

  private String get(String url) {
    return http.sendAsync(
            HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
        .join()
        .body();
  }

  private static NavigableSet<String> named() throws IOException {
    NavigableSet<String> named = new TreeSet<>();
    for (String file : List.of("tasuki.rules.yml", "dashboard.json", "dashboard.ja.json")) {
      METRIC
          .matcher(Files.readString(MONITORING.resolve(file)))
          .results()
          .map(MatchResult::group)
          .forEach(named::add);
    }
    return named;
  }

  /** Temporal's own print nothing of what has not happened yet; the SDK's list names them. */
  private static NavigableSet<String> missing(NavigableSet<String> named, String metrics) {
    NavigableSet<String> missing = new TreeSet<>(named);
    SERIES.matcher(metrics).results().map(MatchResult::group).forEach(missing::remove);
    missing.removeIf(name -> sdk().anyMatch(known -> name.equals(known + "_total")));
    return missing;
  }

  private static Stream<String> sdk() {
    return Stream.concat(
        Stream.of("temporal_request_failure"),
        Arrays.stream(MetricsType.class.getFields()).map(MonitoringIT::text));
  }

  private static String text(Field constant) {
    try {
      return String.valueOf(constant.get(null)).toLowerCase(Locale.ROOT);
    } catch (IllegalAccessException e) {
      throw new AssertionError(constant + " is public", e);
    }
  }
}
