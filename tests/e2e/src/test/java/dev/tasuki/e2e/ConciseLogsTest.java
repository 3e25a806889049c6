package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.joran.spi.JoranException;
import io.grpc.Status;
import io.temporal.failure.ApplicationFailure;
import io.temporal.internal.worker.UnableToAcquireLockException;
import java.io.ByteArrayOutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How worker and starter log failures, by their own {@code logback.xml}. */
final class ConciseLogsTest {
  private final LoggerContext context = new LoggerContext();
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  private Logger logOf(String module) throws JoranException {
    context.setMDCAdapter(new LogbackMDCAdapter());
    return RestrictedLogsTest.configure(context, module, "ROOT", written);
  }

  private String atTheEnd() {
    context.stop();
    return written.toString(UTF_8).replaceAll("(?m)^\\S+ [A-Z]+ +\\S+ |, the last at [^)]+", "");
  }

  @ParameterizedTest
  @CsvSource({"worker", "starter"})
  void anExpectedFailureIsOneLine(String module) throws JoranException {
    Logger log = logOf(module);
    log.warn(
        "poll",
        Status.UNAVAILABLE
            .withDescription("io exception")
            .withCause(new ConnectException("Connection refused"))
            .asRuntimeException());
    log.error("read", new UncheckedIOException(new HttpTimeoutException("request timed out")));

    assertThat(atTheEnd().lines())
        .containsExactly(
            "poll: UNAVAILABLE: io exception: Connection refused",
            "read: java.net.http.HttpTimeoutException: request timed out");
  }

  @Test
  void aRunThatEndsAsFailedHasNoTraceAndEachStuckRunIsNamed() throws JoranException {
    logOf("worker");
    Logger sdk = context.getLogger("io.temporal.internal.replay.ReplayWorkflowTaskHandler");
    sdk.warn("It ended.", ApplicationFailure.newNonRetryableFailure("too late", "failed"));
    for (String run : "a b c".split(" ", -1)) {
      sdk.warn("WorkflowId={}, stuck", run, new IllegalStateException("odd"));
    }

    assertThat(atTheEnd()).startsWith("It ended: failed too late\nWorkflowId=a").contains("=b,");
  }

  @Test
  void theSameFailureOfManyActivitiesIsCounted() throws JoranException {
    logOf("worker");
    for (int id = 0; id < 62; id++) {
      context
          .getLogger("io.temporal.internal.activity.ActivityTaskExecutors")
          .warn(
              "Activity failure. ActivityId={}",
              id,
              ApplicationFailure.newNonRetryableFailure("no system", "TSK411"));
    }

    assertThat(atTheEnd().lines())
        .containsExactly(
            "Activity failure. ActivityId=0: TSK411 no system",
            "Activity failure. ActivityId=61: TSK411 no system (61 more like this)");
  }

  @Test
  void theWarningsOfABusyWorkerNameTheRunAndOnlyARealRiskSaysStuck() throws JoranException {
    logOf("worker");
    Logger sdk = context.getLogger("io.temporal.internal.worker.ActivityWorker");
    String progress =
        "Failure while reporting workflow progress to the server. If seen continuously the workflow might be stuck. WorkflowId=a:b:c, RunId=01a2, startedEventId=0";
    context.getMDCAdapter().put("WorkflowId", "a:b:c");
    sdk.warn(
        "Activity failure. ActivityId=611f, activityType=kubernetes.get, attempt=2",
        ApplicationFailure.newFailure("no answer", "TSK401"));
    sdk.warn(
        "Failure during reporting of activity result to the server. ActivityId = 71e2, ActivityType = kubernetes.get, WorkflowId=a:b:c, WorkflowType=a, RunId=01a2",
        Status.NOT_FOUND
            .withDescription("workflow execution already completed")
            .asRuntimeException());
    sdk.warn(
        progress,
        Status.NOT_FOUND
            .withDescription("query task not found, or already expired")
            .asRuntimeException());
    sdk.warn(
        progress,
        Status.NOT_FOUND.withDescription("Workflow task not found.").asRuntimeException());

    assertThat(atTheEnd().lines())
        .containsExactly(
            "a:b:c: attempt 2 of kubernetes.get has failed: TSK401 no answer",
            "a:b:c: kubernetes.get has answered after its timeout, or after the run had ended",
            "a:b:c: a reader stopped waiting for its state, which does not affect the run",
            progress + ": NOT_FOUND: Workflow task not found.");
  }

  @Test
  void aTaskThatWaitsForItsSlowPredecessorHasNoTrace() throws JoranException {
    logOf("worker")
        .error("task", new RuntimeException(new UnableToAcquireLockException("not released")));

    assertThat(atTheEnd().lines()).containsExactly("task: not released");
  }

  @Test
  void eachMistakeKeepsItsTraceOnce() throws JoranException {
    Logger log = logOf("worker");
    for (int time = 0; time < 3; time++) {
      log.error("here", Status.CANCELLED.withCause(new NullPointerException("it")).asException());
      log.error("there", new IllegalStateException("odd"));
    }

    assertThat(atTheEnd())
        .containsOnlyOnce("Caused by: java.lang.NullPointerException")
        .containsOnlyOnce("IllegalStateException: odd\n\tat ")
        .contains("there: odd (2 more like this)");
  }

  @Test
  void anOutageAfterARecoveryIsSaidAtOnce() throws JoranException {
    Logger log = logOf("worker");
    log.warn("away");
    log.warn("away");
    log.info("back");
    log.warn("away");

    assertThat(atTheEnd().lines())
        .containsExactly("away", "away (1 more like this)", "back", "away");
  }

  @Test
  void neitherAShortLineNorACountGivesAwayWhatIsRestricted() throws JoranException {
    Logger log = logOf("worker");
    for (int time = 0; time < 2; time++) {
      log.warn("hush", new IllegalStateException("INC-2026-R482913", new ConnectException()));
      log.warn("WorkflowType='tasuki-incident'", ApplicationFailure.newFailure("hush", "TSK311"));
    }

    assertThat(atTheEnd()).contains("1 more like this").doesNotContain("hush");
  }
}
