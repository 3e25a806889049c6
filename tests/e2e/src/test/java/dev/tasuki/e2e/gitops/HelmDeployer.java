package dev.tasuki.e2e.gitops;

import dev.tasuki.e2e.containers.NeedsContainers;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.containers.ContainerCluster;
import java.util.List;
import java.util.Map;

/** A pipeline that runs an ordinary {@code helm upgrade} of Helm 4. */
record HelmDeployer(TeamShop shop, TeamRepository repository) implements Deployer {
  @Override
  public Map<String, String> files(Map<String, String> values) {
    return ShopFiles.chart(values);
  }

  @Override
  public void install() {
    deliver();
  }

  @Override
  public void deliver() {
    var _ =
        ProgramOutput.of(
                List.of(
                    TestTools.fetchHelm(NeedsContainers.TOOLS).toString(),
                    "--kubeconfig=" + ContainerCluster.of(shop.cluster()).kubectl().kubeconfig(),
                    "--namespace=" + shop.name(),
                    "upgrade",
                    "--install",
                    "shop",
                    repository.shop().toString()))
            .ofSuccess();
  }

  /** Helm does nothing between two releases. */
  @Override
  public void reconcile() {}
}
