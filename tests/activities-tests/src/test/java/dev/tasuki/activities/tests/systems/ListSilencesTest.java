package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.alert.ListSilences;
import dev.tasuki.catalogue.alert.Silence;
import dev.tasuki.catalogue.alert.Unsilence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ListSilencesTest {
  @AutoClose private final SystemsFixture systems = new SystemsFixture();

  private List<ListSilences.Lasting> of(String... runs) {
    return systems.act(ListSilences.CONTRACT, new ListSilences.Input(List.of(runs), "")).silences();
  }

  @Test
  void aSilenceIsListedForItsRunAndThoseAroundItUntilItIsLifted() {
    String key = "shop (another:run)";
    systems.act(
        Silence.CONTRACT, new Silence.Input(key, Duration.ofHours(1), Map.of("job", "shop"), ""));
    assertThat(of()).extracting(ListSilences.Lasting::run).containsExactly("care:prod-a:1");
    assertThat(of("care:prod-a")).hasSize(1);
    assertThat(of("care:prod", "another:run")).isEmpty();
    systems.act(Unsilence.CONTRACT, new Unsilence.Input(key, ""));
    assertThat(of()).isEmpty();
  }
}
