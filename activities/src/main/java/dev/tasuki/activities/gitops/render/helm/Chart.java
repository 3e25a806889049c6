package dev.tasuki.activities.gitops.render.helm;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Checkout;
import dev.tasuki.activities.gitops.render.files.Runner;
import dev.tasuki.activities.gitops.render.files.Source;
import java.util.List;

/** Where the files of a chart come from. */
public sealed interface Chart {
  static Chart in(Source source, String folder) throws NotRendered {
    return LocalChart.of(source, folder);
  }

  static Chart of(RemoteChart remote) {
    return new Packaged(remote);
  }

  /** A new checkout with the chart and its dependencies. */
  Checkout checkout(Runner runner) throws NotRendered;

  /** The path of the chart in that checkout. */
  String path();

  /** Helm reads the archive itself, which has all dependencies. */
  record Packaged(RemoteChart remote) implements Chart {
    @Override
    public Checkout checkout(Runner runner) throws NotRendered {
      Checkout checkout = new Checkout();
      checkout.write(path(), remote.archive(runner));
      return checkout;
    }

    @Override
    public String path() {
      return "chart.tgz";
    }
  }

  /**
   * A chart in a repository.
   *
   * @param fetched the dependencies that are not in the repository
   */
  record Unpacked(Checkout files, String path, List<RemoteChart> fetched) implements Chart {
    @Override
    public Checkout checkout(Runner runner) throws NotRendered {
      Checkout checkout = files.copy();
      for (int i = 0; i < fetched.size(); i++) {
        checkout.write(path + "/charts/fetched-" + i + ".tgz", fetched.get(i).archive(runner));
      }
      return checkout;
    }
  }
}
