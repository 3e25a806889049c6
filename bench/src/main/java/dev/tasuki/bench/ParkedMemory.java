package dev.tasuki.bench;

import io.temporal.client.WorkflowStub;
import java.lang.management.ManagementFactory;
import java.util.List;

/** What runs that wait for people take of a worker's heap while it keeps them all in its cache. */
final class ParkedMemory {

  private static final int AT_ONCE = 8;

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

  /** The server is in this heap too, so what counts is what goes when the cache is emptied. */
  private static long bytes(ComparedWorkflow variant, int runs) {
    try (Stage stage = Stage.caching(runs)) {
      for (int i = 0; i < runs + AT_ONCE; i++) {
        if (i < runs) {
          WorkflowStub run = Starts.stub(stage, variant.type(), id(i));
          variant.prepared(stage, run, id(i)).run();
        }
        if (i >= AT_ONCE) {
          var _ = stage.milestones().waiting(id(i - AT_ONCE)).join();
        }
      }
      long parked = liveHeap();
      stage.emptyCache();
      return parked - liveHeap();
    }
  }

  private static String id(int run) {
    return "parked-" + run;
  }

  private static long liveHeap() {
    System.gc();
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
