package dev.tasuki.e2e.gitops;

import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.e2e.gitops.OutageCase.Access;
import dev.tasuki.e2e.gitops.OutageCase.Tool;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Outages of teams that use the real Flux, KEDA or Argo Rollouts. {@code
 * -Dtasuki.gitops=flux-image,keda-.*} chooses cases.
 */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.FLUX)
final class FluxAndOthersIT {
  @TempDir private static Path folder;
  @AutoClose private static Outages outages;

  static List<OutageCase> chosen() {
    List<OutageCase> all = new ArrayList<>();
    for (ShopFault fault : ShopFault.values()) {
      all.add(OutageCase.of(Tool.FLUX, fault.word(), outage -> FixesInGit.fix(outage, fault)));
    }
    for (ShopFault fault : List.of(ShopFault.IMAGE, ShopFault.SELECTOR)) {
      all.add(
          OutageCase.of(Tool.HELMRELEASE, fault.word(), outage -> FixesInGit.fix(outage, fault)));
    }
    all.add(OutageCase.of(Tool.KEDA, "zero", FixesInTheCluster::underKeda).with(Access.UNDECLARED));
    all.add(
        OutageCase.of(Tool.ROLLOUT, "image", FixesInTheCluster::underARollout)
            .with(Access.UNDECLARED));
    return Outages.chosen(all);
  }

  @BeforeAll
  static void start() throws Exception {
    outages = new Outages(folder, chosen());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("chosen")
  void theFixStaysAndTheNextReleaseArrives(OutageCase one) throws Exception {
    outages.await(one);
  }
}
