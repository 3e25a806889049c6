package dev.tasuki.activities.hosting;

import dev.tasuki.runs.start.Target;
import java.util.List;

/**
 * A configured cluster in which Tasuki runs.
 *
 * @param pods those of the installation that are known; there may be more
 */
record Hosting(Target cluster, List<OwnPod> pods) {
  Hosting {
    pods = List.copyOf(pods);
  }

  String eksName() {
    return cluster.eks().orElse(cluster.name());
  }
}
