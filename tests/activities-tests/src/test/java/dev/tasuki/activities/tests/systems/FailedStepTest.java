package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.pipeline.ReadFailedStep;
import dev.tasuki.catalogue.pipeline.ReadFailedStep.Output;
import dev.tasuki.catalogue.pipeline.RunPipeline;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The logs are made up, in the form in which GitHub's runner writes them. */
final class FailedStepTest {
  private static final String NOISY =
      """
      2026-01-01T02:59:50.0000000Z ##[error]An earlier step that may fail has failed.
      2026-01-01T03:00:00.0100000Z error: the earlier step's last line
      2026-01-01T03:00:00.1000000Z ##[group]Run make test || echo "error: echoed"
      2026-01-01T03:00:00.1000001Z env:
      2026-01-01T03:00:00.1000002Z   ERROR_PAGE: echoed
      2026-01-01T03:00:00.1000003Z ##[endgroup]
      2026-01-01T03:00:01.0000000Z Running 412 tests
      %s2026-01-01T03:00:04.0000000Z ERROR login failed: postgres://app:hunter2hunter2@db/orders
      %s2026-01-01T03:00:09.3000000Z ##[error]Process completed with exit code 2.
      2026-01-01T03:00:09.4000000Z ##[group]Run ./cleanup
      2026-01-01T03:00:09.5000000Z ##[endgroup]
      2026-01-01T03:00:09.6000000Z error: cleanup found nothing
      """
          .formatted(
              "2026-01-01T03:00:03.0000000Z \033[31mERROR\033[0m dial tcp 10.0.0.7:5432: connection refused\n"
                  .repeat(40),
              "2026-01-01T03:00:05.0000000Z ok  shop/cart\n".repeat(5_000));

  @AutoClose private final SystemsFixture on = new SystemsFixture();

  @BeforeEach
  void aRunFails() {
    on.act(RunPipeline.GITHUB, PipelineHandlersTest.dispatch("deploy.yml", "main"));
    act("wait");
  }

  @Test
  void theLogIsFetchedWithoutTheToken() {
    Output failed = read();

    assertThat(failed.step()).isEqualTo("build / Run the tests");
    assertThat(failed.unread()).isEmpty();
    assertThat(failed.lines()).anyMatch(line -> line.contains("ETIMEDOUT"));
    assertThat(on.played.requests().getLast().header("authorization")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void onlyTheFailedStepIsQuotedWithItsErrorsCountedAndMasked(String lineEnd) {
    logIs("\uFEFF" + NOISY.replace("\n", lineEnd));

    assertThat(String.join("\n", read().lines()))
        .contains("connection refused (×40)", "login failed", "exit code 2")
        .doesNotContain("earlier", "echoed", "cleanup", "hunter2", "\033", "##[");
  }

  @Test
  void aRunThatSucceededHasNoFailedStepWhateverItsLogSays() {
    act("rerun-failed");
    act("wait");
    logIs(NOISY);

    assertThat(read()).isEqualTo(new Output("", List.of(), "", false));
  }

  @Test
  void theJobThatFailedFirstIsFoundOnALaterPage() {
    on.played.inject((request, usual) ->
        Optional.of(
            request.path().endsWith("/jobs")
                    && on.played.requests().stream()
                            .filter(asked -> asked.path().endsWith("/jobs"))
                            .count()
                        == 1
                ? Response.json(
                    200,
                    Map.of(
                        "jobs",
                        Collections.nCopies(
                            100,
                            Map.of(
                                "name",
                                "summary",
                                "conclusion",
                                "failure",
                                "completed_at",
                                "2026-01-01T03:05:00Z"))))
                : usual.get()));

    assertThat(read().step()).isEqualTo("build / Run the tests");
  }

  @Test
  void anExpiredLogLeavesTheStepsNameAndTheReason() {
    on.answer(request -> request.path().endsWith("/logs"), 410, "{'message':'Gone'}");

    Output failed = read();

    assertThat(failed.step()).isEqualTo("build / Run the tests");
    assertThat(failed.unread()).contains("410");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "The job has exceeded the maximum execution time of 10m0s",
        "The job running on runner GitHub Actions 3 has exceeded the maximum execution time of 360 minutes."
      })
  void aJobThatWasCancelledAtItsTimeLimitHasFailed(String annotation) {
    theJobIsCancelled(annotations(annotation));

    assertThat(read())
        .extracting(Output::step, Output::timedOut)
        .containsExactly("deploy / Wait", true);
  }

  @Test
  void aJobThatAUserCancelledHasNotFailed() {
    theJobIsCancelled(annotations("The run was canceled by @hanako."));

    assertThat(read()).isEqualTo(new Output("", List.of(), "", false));
  }

  @Test
  void aCancellationWhoseReasonMayNotBeReadSaysSo() {
    theJobIsCancelled(
        Response.json(403, Map.of("message", "Resource not accessible by integration")));

    assertThat(read().unread()).contains("Resource not accessible");
  }

  private static Response annotations(String reason) {
    return Response.json(
        200, List.of(Map.of("message", "The operation was canceled."), Map.of("message", reason)));
  }

  private void theJobIsCancelled(Response annotations) {
    String jobs =
        """
        {"jobs": [{"id": 1, "name": "deploy", "conclusion": "cancelled",
          "check_run_url": "https://github.example.com/api/v3/repos/acme/shop/check-runs/77",
          "started_at": "2026-01-01T03:00:00Z", "completed_at": "2026-01-01T03:10:00Z",
          "steps": [{"name": "Build", "conclusion": "success"}, {"name": "Wait", "conclusion": "cancelled"}]}]}
        """;
    on.played.inject((request, usual) -> {
      if (request.path().endsWith("/check-runs/77/annotations")) {
        return Optional.of(annotations);
      }
      return Optional.of(request.path().endsWith("/jobs") ? Response.text(200, jobs) : usual.get());
    });
  }

  private void logIs(String log) {
    on.played.inject((request, usual) ->
        Optional.of(
            request.path().startsWith("/job-logs") ? Response.text(200, log) : usual.get()));
  }

  private void act(String op) {
    on.act(RunPipeline.GITHUB, new RunPipeline.Input(op, "shop", "", "", Map.of(), "", "1"));
  }

  private Output read() {
    return on.act(ReadFailedStep.CONTRACT, new ReadFailedStep.Input("shop", "1"));
  }
}
