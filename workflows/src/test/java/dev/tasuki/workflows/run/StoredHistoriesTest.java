package dev.tasuki.workflows.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.workflows.interpreter.state.RuleChange;
import io.temporal.common.WorkflowExecutionHistory;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs that were run before, by other builds on other machines: what they did is what this build
 * would do. A run that is parked for weeks is picked up by such a build. How to write them anew
 * stands in docs/develop/changing-workflows.md.
 */
final class StoredHistoriesTest {
  private static final Histories STORED =
      new Histories(Path.of(System.getProperty("basedir", "."), "src/test/resources/histories"));

  private static final Pattern PAYLOAD = Pattern.compile("\"data\":\\s*\"([A-Za-z0-9+/=]+)\"");

  static List<String> names() {
    return STORED.names();
  }

  @ParameterizedTest
  @MethodSource("names")
  void replays(String name) throws Exception {
    OnTestServer.replay(STORED.read(name));
  }

  @Test
  void thereAreSomeOfEachNumberOfTheRules() {
    assertThat(names()).anyMatch(name -> name.endsWith(".first-release"));
    for (int number = 2; number <= RuleChange.LATEST; number++) {
      String end = ".semantics-" + number;
      assertThat(names()).as(end).anyMatch(name -> name.endsWith(end));
    }
  }

  /**
   * An approval that counted, and that today's checks would refuse: something was typed where
   * nothing is to be typed.
   */
  @Test
  void anApprovalCountsForEverWhateverIsCheckedByNow() throws Exception {
    WorkflowExecutionHistory approved =
        STORED.read(
            "RunbookWorkflowTest.aRunGoesFromStartOverTheGateToItsEndAndItsHistoryReplays.1"
                + ".first-release");
    String typed =
        PAYLOAD
            .matcher(approved.toJson(false))
            .replaceAll(data -> {
              String text = new String(Base64.getDecoder().decode(data.group(1)), UTF_8);
              String other = text.replace("\"confirmation\":\"\"", "\"confirmation\":\"typed\"");
              return "\"data\":\""
                  + Base64.getEncoder().encodeToString(other.getBytes(UTF_8))
                  + "\"";
            });
    assertThat(typed).isNotEqualTo(PAYLOAD.matcher(approved.toJson(false)).replaceAll("$0"));
    OnTestServer.replay(
        WorkflowExecutionHistory.fromJson(typed, approved.getWorkflowExecution().getWorkflowId()));
  }
}
