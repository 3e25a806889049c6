package dev.tasuki.slack.blockkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SlackMessageTest {
  @ParameterizedTest
  @ValueSource(strings = {"障", "🔥", "&amp;", "<!date^1798308000^{time}|18:00>"})
  void anUpdateHasAtMostFourThousandBytesOfWholePartsAndKeepsItsHint(String part) {
    SlackMessage message = SlackMessage.of(part.repeat(1_500), List.of());
    String plain = message.withoutBlocks("詳細は /runbook show").textOfUpdate();

    assertThat(message.textOfUpdate().getBytes(UTF_8).length).isBetween(3_950, 4_000);
    assertThat(message.textOfUpdate()).matches("(?:" + Pattern.quote(part) + ")++…");
    assertThat(plain.getBytes(UTF_8).length).isBetween(3_950, 4_000);
    assertThat(plain).endsWith("…\n詳細は /runbook show");
  }
}
