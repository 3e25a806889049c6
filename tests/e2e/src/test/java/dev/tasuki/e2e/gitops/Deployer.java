package dev.tasuki.e2e.gitops;

import java.io.IOException;
import java.util.Map;

/** How the commits of a team reach the cluster. */
interface Deployer {
  /** The files of a shop with these values. */
  default Map<String, String> files(Map<String, String> values) {
    return ShopFiles.plain(values);
  }

  /** Deploys the first commit. */
  void install() throws IOException;

  /** Has the head of the branch deployed, as a pipeline or the webhook of a Git server does. */
  void deliver();

  /** Has the cluster compared with the working copy's commit now, and waits until they agree. */
  void reconcile();

  /** Ends whatever would deploy the shop again after its namespace is gone. */
  default void remove() {}
}
