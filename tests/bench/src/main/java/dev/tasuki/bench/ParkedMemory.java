package dev.tasuki.bench;

import io.temporal.client.WorkflowStub;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** What runs that wait for users take of a worker's heap while it keeps them all in its cache. */
final class ParkedMemory {

  private static final int AT_ONCE = 8;

  /** The server in the JVM gets slower with each run that it has. */
  private static final int OF_A_SERVER = 250;

  private ParkedMemory() {}

  static String table(List<ComparedWorkflow> variants, int runs) {
    StringBuilder text = new StringBuilder();
    text.append("| %,d parked | heap of the worker | for one |\n".formatted(runs));
    text.append("| --- | --- | --- |\n");
    for (ComparedWorkflow variant : variants) {
      double bytes = bytes(variant, runs);
      text.append(
          "| %s | %.0f MB | %.0f KB |\n"
              .formatted(variant.name(), bytes / 1e6, bytes / runs / 1e3));
    }
    return text.toString();
  }

  /**
   * The servers share this heap, so this measures the memory that is freed when the caches are
   * emptied.
   */
  private static long bytes(ComparedWorkflow variant, int runs) {
    List<Stage> stages = new ArrayList<>();
    try {
      for (int left = runs; left > 0; left -= OF_A_SERVER) {
        stages.add(Stage.caching(OF_A_SERVER));
        park(stages.getLast(), variant, Math.min(left, OF_A_SERVER));
      }
      long parked = liveHeap();
      stages.forEach(Stage::emptyCache);
      return parked - liveHeap();
    } finally {
      stages.forEach(Stage::close);
    }
  }

  private static void park(Stage stage, ComparedWorkflow variant, int runs) {
    for (int i = 0; i < runs + AT_ONCE; i++) {
      if (i < runs) {
        WorkflowStub run = Starts.stub(stage, variant.type(), id(i));
        variant.prepared(stage, run, id(i)).run();
      }
      if (i >= AT_ONCE) {
        var _ = stage.milestones().waiting(id(i - AT_ONCE)).join();
      }
    }
  }

  private static String id(int run) {
    return "parked-" + run;
  }

  /** The serial collector compacts all of the heap only each fourth time. */
  private static long liveHeap() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      System.gc();
      least = Math.min(least, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }
    return least;
  }
}
