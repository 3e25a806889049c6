package com.example.actions;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.tasuki.sdk.Refusal;
import dev.tasuki.sdk.testing.Interruptions;
import dev.tasuki.sdk.testing.TestContext;
import org.junit.jupiter.api.Test;

final class SetFlagTest {
  @Test
  void theChangeAndItsUndoHappenOnceWhereverTheyAreInterrupted() throws Exception {
    try (FakeFlagService service = new FakeFlagService(0)) {
      Interruptions.of(SetFlag::new, new SetFlag.Input("checkout", true))
          .context(context(service))
          .reset(service::reset)
          .state(() -> service.state("checkout").on())
          .changes(() -> service.state("checkout").version())
          .verify();
    }
  }

  @Test
  void anUnknownFlagIsRefused() throws Exception {
    try (FakeFlagService service = new FakeFlagService(0)) {
      SetFlag.Input input = new SetFlag.Input("unknown", true);
      assertThrows(Refusal.class, () -> new SetFlag().preview(input, context(service)));
    }
  }

  private static TestContext context(FakeFlagService service) {
    return new TestContext()
        .withSetting("url", service.url())
        .withSecret("token", FakeFlagService.TOKEN);
  }
}
