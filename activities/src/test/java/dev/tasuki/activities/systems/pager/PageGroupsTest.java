package dev.tasuki.activities.systems.pager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The routing key of a group is its name, which says how the pager answers. */
final class PageGroupsTest {
  private final List<String> taken = new CopyOnWriteArrayList<>();
  private final CountDownLatch chiefsPaged = new CountDownLatch(1);

  @AutoClose
  private final LoopbackServer pager = new LoopbackServer(this::answer, Thread::startVirtualThread);

  private void answer(HttpExchange exchange) throws IOException {
    String key = Json.mapper().readTree(exchange.getRequestBody()).path("routing_key").asText();
    int status =
        switch (key) {
          case "@refused" -> 400;
          case "@throttled" -> 429;
          case "@slow" ->
              Uninterruptibles.awaitUninterruptibly(chiefsPaged, Duration.ofSeconds(8)) ? 202 : 504;
          default -> 202;
        };
    if (status == 202) {
      taken.add(key);
      chiefsPaged.countDown();
    }
    LoopbackServer.answer(exchange, status, "application/json", "{}");
  }

  private static Optional<String> key(String group) {
    if (group.equals("@unset")) {
      throw new RunbookException(RunbookError.CONFIGURATION_INVALID, "DBA_KEY is not set");
    }
    return Optional.of(group).filter(_ -> !group.equals("@without"));
  }

  private Paged page(String... groups) {
    return new PageGroups(
            pager.url(), Outbound.UNSET, Locale.ENGLISH, PageGroupsTest::key, ConsoleLinks.OFF)
        .run(
            new PageRequest(
                new RunReference("run", "first", "drain"),
                "key",
                List.of(groups),
                Text.literal("Fire")));
  }

  @Test
  void aRoutingKeyThatIsRefusedOrCannotBeReadStopsNoLaterGroup() {
    Paged paged = page("@refused", "@unset", "@without", "@chiefs");
    assertThat(taken).containsExactly("@chiefs");
    assertThat(paged.groups()).containsExactly("@chiefs");
    assertThat(paged.without()).containsExactly("@without");
    assertThat(paged.failed())
        .extracting(failed -> failed.sentence().english())
        .satisfiesExactly(
            refused -> assertThat(refused).startsWith("@refused was not reached").contains("400"),
            unset -> assertThat(unset).isEqualTo("@unset was not reached: DBA_KEY is not set"));
  }

  @Test
  void aFailureThatMayPassIsRetriedAndNamesTheResultOfEachGroup() {
    assertThatThrownBy(() -> page("@refused", "@throttled", "@chiefs"))
        .isInstanceOfSatisfying(
            RunbookException.class,
            e -> assertThat(e.error()).isEqualTo(RunbookError.TARGET_TRANSIENT))
        .hasMessageContainingAll(
            "@chiefs was paged", "\"@refused\" answers 400", "\"@throttled\" answers 429");
    assertThat(taken).containsExactly("@chiefs");
  }

  @Test
  void aPagerThatHangsDelaysNoOtherGroup() {
    assertThat(page("@slow", "@chiefs").complete()).isTrue();
    assertThat(taken).containsExactly("@chiefs", "@slow");
  }
}
