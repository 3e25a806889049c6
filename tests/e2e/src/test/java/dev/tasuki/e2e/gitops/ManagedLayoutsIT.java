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

/** Some stories under a real Argo CD that runs in another cluster than the shops. */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.LAYOUTS)
final class ManagedLayoutsIT {
  @TempDir private static Path folder;
  @AutoClose private static Outages outages;

  static List<OutageCase> chosen() throws IOException {
    return Outages.chosen(Story.under(Tool.ARGO_CD_LAYOUT)).stream()
        .filter(one -> one.name().matches("argocd-(parent-chart|blocking-hook|urgent-chart)"))
        .toList();
  }

  @BeforeAll
  static void start() throws Exception {
    outages = new Outages(folder, chosen(), Outages.Controllers.IN_A_MANAGEMENT_CLUSTER);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("chosen")
  void exactlyTheFaultIsUndoneAndTheNextReleaseArrives(OutageCase one) throws Exception {
    outages.await(one);
  }
}
