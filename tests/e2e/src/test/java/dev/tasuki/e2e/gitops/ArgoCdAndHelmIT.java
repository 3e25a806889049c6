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
 * Outages of teams that deploy with the real Argo CD or Helm 4. {@code
 * -Dtasuki.gitops=app-image,helm-.*} chooses cases.
 */
@OnlyInLongSuite
@ExtendWith(NeedsContainers.class)
@Tag(LongSuite.GITOPS)
final class ArgoCdAndHelmIT {
  @TempDir private static Path folder;
  @AutoClose private static Outages outages;

  static List<OutageCase> chosen() {
    List<OutageCase> all = new ArrayList<>();
    for (ShopFault fault : ShopFault.values()) {
      all.add(OutageCase.of(Tool.APP, fault.word(), outage -> FixesInGit.fix(outage, fault)));
      all.add(OutageCase.of(Tool.SET, fault.word(), outage -> FixesInGit.fix(outage, fault)));
      all.add(
          OutageCase.of(
              Tool.HELM, fault.word(), outage -> FixesInTheCluster.underHelm(outage, fault)));
    }
    all.addAll(mishaps());
    return Outages.chosen(all);
  }

  /** The cases in which more goes wrong than one commit. */
  private static List<OutageCase> mishaps() {
    List<OutageCase> all = new ArrayList<>();
    for (ShopFault fault : List.of(ShopFault.IMAGE, ShopFault.RAISE)) {
      all.add(
          OutageCase.of(
              Tool.APP,
              "urgent-" + fault.word(),
              outage -> FixesInTheCluster.urgently(outage, fault)));
    }
    for (ShopFault fault : List.of(ShopFault.IMAGE, ShopFault.SELECTOR)) {
      all.add(
          OutageCase.of(
              Tool.APP,
              "later-" + fault.word(),
              outage -> FixesInGit.afterAHarmlessCommit(outage, fault)));
    }
    all.add(
        OutageCase.of(
            Tool.APP, "hung-sync", outage -> FixesInTheCluster.afterABrokenSync(outage, true)));
    all.add(
        OutageCase.of(
            Tool.APP, "failed-sync", outage -> FixesInTheCluster.afterABrokenSync(outage, false)));
    all.add(OutageCase.of(Tool.APP, "protected", FixesInGit::onAProtectedBranch));
    all.add(OutageCase.of(Tool.APP, "push", FixesInGit::withAPushDuringTheApproval));
    all.add(OutageCase.of(Tool.CHILD, "image", outage -> FixesInGit.fix(outage, ShopFault.IMAGE)));
    all.add(
        OutageCase.of(Tool.APP, "undeclared", FixesInTheCluster::withoutARepository)
            .with(Access.UNDECLARED));
    all.add(
        OutageCase.of(Tool.SET, "undeclared", FixesInTheCluster::withoutAnyWay)
            .with(Access.UNDECLARED));
    all.add(
        OutageCase.of(
                Tool.APP, "kill", outage -> FixesInGit.withAKillDuringTheMerge(outage, outages))
            .with(Access.RELAYED));
    return all;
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
