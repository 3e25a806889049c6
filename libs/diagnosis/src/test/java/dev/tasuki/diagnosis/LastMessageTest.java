package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LastMessageTest {
  private final TwoPrograms story = new TwoPrograms().withoutTheRelease();

  @Test
  void aMessageOfSeveralLinesIsQuotedWholeAndWithoutWhatCameEarlier() {
    story
        .logs("web", 100, "warming up")
        .crashes(
            "web",
            """
            INFO reading the settings
            The spool folder belongs to another account.
            Change its owner, or start the daemon
            under that account. The handbook
            has the details.
            """);

    assertThat(story.finding())
        .contains("\"The spool folder belongs to another account. / Change", "has the details.\"");
  }

  @Test
  void repeatedAttemptsAreQuotedOnce() {
    story.crashes(
        "web",
        "attempt 1 gave up\nledger: north\nattempt 2 gave up\nledger: north\nFATAL no ledger");

    assertThat(story.finding()).contains("\"attempt 2 gave up / ledger: north / FATAL no ledger\"");
  }

  @Test
  void theListOfOptionsAfterAWrongOneIsLeftOut() {
    story.crashes(
        "web",
        "error: no option --colour\nUsage: paint [options]\n"
            + "  --size N  how large\n".repeat(40));

    assertThat(story.finding()).contains("\"error: no option --colour\"");
  }

  @Test
  void aStackTraceIsQuotedByItsRoot() {
    story.crashes(
        "web",
        """
        java.lang.IllegalStateException: no start
        \tat shop.Main.main(Main.java:7)
        Caused by: shop.GridException: the grid is empty
        \tat shop.Grid.load(Grid.java:31)
        """);

    assertThat(story.finding()).contains("\"shop.GridException: the grid is empty\"");
  }

  @Test
  void aLongMessageIsBoundedAndMasked() {
    story.crashes(
        "web",
        "north ".repeat(200)
            + "\n"
            + "south ".repeat(200)
            + "\npassword=hunter2hunter2\nFATAL no grid");

    assertThat(story.finding())
        .contains("north", "south", "no grid")
        .doesNotContain("hunter2")
        .hasSizeLessThan(1_400);
  }
}
