package dev.tasuki.activities.knowledge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.catalogue.knowledge.ChangeFreeze;
import dev.tasuki.configuration.policy.Freeze;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangeFreezeHandlerTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private static Freeze freeze(String name, String target, Instant until) {
    return new Freeze(
        name, new Freeze.Once(Instant.EPOCH, until), List.of(target), List.of(), List.of(), "why");
  }

  private static ChangeFreeze.Output under(Freeze... freezes) {
    return new ChangeFreezeHandler(() -> List.of(freezes), _ -> Calls.CLUSTER, () -> NOW)
        .read(new ChangeFreeze.Input(""), HandlersOfYaml.attempt(Map.of()));
  }

  @Test
  void ofThoseThatCoverTheTargetNowTheLastToEndIsTold() {
    Freeze brief = freeze("brief", "prod-a", NOW.plusSeconds(1));
    assertThat(
            under(freeze("over", "prod-a", NOW), freeze("elsewhere", "prod-b", Instant.MAX))
                .frozen())
        .isFalse();
    assertThat(under(brief))
        .isEqualTo(new ChangeFreeze.Output(true, "brief", "why", NOW.plusSeconds(1)));
    assertThat(under(brief, freeze("account", "shop", Instant.MAX)))
        .isEqualTo(new ChangeFreeze.Output(true, "account", "why", Instant.EPOCH));
  }
}
