package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.tests.systems.ChangedSystemsTest.Use;
import dev.tasuki.catalogue.alert.QueryDatadog;
import dev.tasuki.catalogue.pipeline.RunPipeline;
import dev.tasuki.catalogue.systems.CreateTicket;
import dev.tasuki.catalogue.systems.PagerEvent;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class RateLimitsTest {
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  static Stream<Arguments> limited() {
    return Stream.of(
        Arguments.of(
            "pager",
            "POST /v2/enqueue",
            new Use<>(PagerEvent.CONTRACT, PagerHandlersTest.event("trigger"))),
        Arguments.of("jira", "POST /rest/api/3/issue", ticket("ops")),
        Arguments.of("jira-dc", "POST /rest/api/2/issue", ticket("security")),
        Arguments.of("github", "POST /repos/acme/shop/issues", ticket("shop")),
        Arguments.of(
            "gitlab",
            "POST /api/v4/projects/acme/shop/pipeline",
            new Use<>(RunPipeline.GITLAB, PipelineHandlersTest.dispatch("", "main"))),
        Arguments.of(
            "datadog",
            "GET /api/v1/query",
            new Use<>(
                QueryDatadog.CONTRACT,
                new QueryDatadog.Input("avg:a{*}", Duration.ofHours(1), ""))));
  }

  private static Use<?> ticket(String project) {
    return new Use<>(CreateTicket.CONTRACT, TicketHandlersTest.ticket(project, "k"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("limited")
  void inAStormAStepIsToldHowLongToWaitAndThenGetsThrough(String system, String request, Use<?> use)
      throws IOException {
    useUp(system, request);
    on.now = on.now.plusSeconds(20);

    SystemFailure failure = catchThrowableOfType(SystemFailure.class, () -> use.act(on));

    assertThat(failure).hasMessageContaining("\"" + system + "\" asks to slow down");
    assertThat(failure.how())
        .extracting("code", "retryAfter")
        .containsExactly(RunbookError.TARGET_THROTTLED, Optional.of(Duration.ofSeconds(40)));
    assertThat(on.effects()).isEmpty();
    on.now = on.now.plusSeconds(40);
    use.act(on);
    assertThat(on.effects()).hasSize(use.contract().risk().changes() ? 1 : 0);
  }

  /** Requests without a credential have no effect, and count all the same. */
  private void useUp(String system, String request) throws IOException {
    String[] parts = request.split(" ", 2);
    for (int sent = 0; sent <= 200; sent++) {
      var connection =
          (HttpURLConnection)
              URI.create(on.played.url() + "/" + system + parts[1]).toURL().openConnection();
      connection.setRequestMethod(parts[0]);
      boolean refused = connection.getHeaderField("X-RateLimit-Remaining") != null;
      connection.disconnect();
      if (refused) {
        return;
      }
    }
  }
}
