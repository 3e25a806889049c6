package dev.tasuki.e2e.gitops;

import dev.tasuki.sandbox.containers.ContainerCluster;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A pipeline that runs {@code kubectl apply}, for shops whose api a controller scales or rolls out.
 */
record KubectlDeployer(TeamShop shop, TeamRepository repository, UnaryOperator<String> editOfApi)
    implements Deployer {
  @Override
  public Map<String, String> files(Map<String, String> values) {
    Map<String, String> files = ShopFiles.plain(values);
    files.computeIfPresent("api.yaml", (_, text) -> editOfApi.apply(text));
    return files;
  }

  @Override
  public void install() {
    deliver();
  }

  @Override
  public void deliver() {
    ContainerCluster.of(shop.cluster())
        .kubectl()
        .run("apply", "--namespace=" + shop.name(), "--filename=" + repository.shop());
  }

  /** Nothing happens between two releases. */
  @Override
  public void reconcile() {}
}
