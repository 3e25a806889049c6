package dev.tasuki.runbook.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.RunbookChecker;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunbookSearchTest {
  private static final RunbookSearch SEARCH =
      new RunbookSearch(
          List.of(
              runbook("a", "Stop a rise in cost"),
              runbook("b", "Grow a volume that is full"),
              runbook("c", "Fail an unreachable database over"),
              runbook("d", "Mend network policies")));

  private static CheckedRunbook runbook(String id, String title) {
    String text =
        """
        runbook: %s
        title: %s
        category: other
        owner: "@sre"
        target: none
        steps: [{ wait: 1s }]
        """
            .formatted(id, title);
    return RunbookChecker.check(new SourceText(id + ".yaml", text), StandardCatalogue.get())
        .runbook()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          our bills are huge        | a
          今月の請求が高い          | a
          the disks ran out         | b
          ﾃﾞｨｽｸがいっぱいです       | b
          the app can't reach it    | c
          Ａｕｒｏｒａに繋がらない  | c
          which policy was it       | d
          """)
  void otherWordsForTheSameThingFindARunbookAndNoOther(String told, String id) {
    assertThat(SEARCH.rank(List.of(), "", told))
        .extracting(found -> found.runbook().definition().id())
        .containsExactly(id);
  }
}
