package dev.tasuki.e2e.gitops;

import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.e2e.gitops.OutageCase.Tool;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The stories under the real Flux, with real charts and kustomizations. {@code
 * -Dtasuki.gitops=flux-two-bumps} chooses cases.
 */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.FLUX)
final class FluxLayoutsIT {
  @TempDir private static Path folder;
  @AutoClose private static Outages outages;

  static List<OutageCase> chosen() throws IOException {
    return Outages.chosen(Story.under(Tool.FLUX_LAYOUT));
  }

  @BeforeAll
  static void start() throws Exception {
    outages = new Outages(folder, chosen());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("chosen")
  void exactlyTheFaultIsUndoneAndTheNextReleaseArrives(OutageCase one) throws Exception {
    outages.await(one);
  }
}
