package dev.tasuki.workflows.run;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.tasuki.testing.LongSuite;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Runs every construct in a process of its own, whose histories are kept by {@code
 * -Dtasuki.histories}. With {@code -Dtasuki.long-suite=true} it replays the stored ones too.
 */
final class OtherJvm {
  private OtherJvm() {}

  public static void main(String[] arguments) {
    LauncherDiscoveryRequestBuilder request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(
                selectClass(WholeLanguageTest.class),
                selectClass(RunbookWorkflowTest.class),
                selectClass(StandingRunsTest.class),
                selectClass(BegunAnewTest.class));
    if (LongSuite.isRunning()) {
      request.selectors(selectClass(StoredHistoriesTest.class));
    }
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    LauncherFactory.create().execute(request.build(), summary);
    summary.getSummary().printFailuresTo(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    System.exit(summary.getSummary().getTotalFailureCount() == 0 ? 0 : 1);
  }
}
