package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.sandbox.StarterApi;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AlertPostsTest {
  @ParameterizedTest
  @CsvSource({
    "503, TSK540, 8, 202",
    "503, TSK503, 5, 202",
    "503, TSK540, 0, 503",
    "503, TSK520, 8, 503",
    "500, TSK540, 8, 500"
  })
  void anAlertIsRepeatedOnlyIfTheStarterHasWaitedInVain(
      int status, String code, int seconds, int result) {
    Iterator<StarterApi.Answer> answers =
        List.of(
                new StarterApi.Answer(status, "{\"code\": \"%s\"}".formatted(code), "5"),
                new StarterApi.Answer(202, "{}", ""))
            .iterator();
    AtomicLong nanos = new AtomicLong();
    StarterApi.Answer answer =
        AlertPosts.answerTo(
            () -> {
              nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
              return answers.next();
            },
            nanos::get);
    assertThat(answer.status()).isEqualTo(result);
  }
}
