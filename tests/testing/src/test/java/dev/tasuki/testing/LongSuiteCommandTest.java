package dev.tasuki.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/long} in a checkout with three parts, where a script stands in for Maven. */
final class LongSuiteCommandTest {
  private static final String COMMIT =
      "git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false"
          + " commit -q --allow-empty -m next";

  @TempDir Path checkout;

  @BeforeEach
  void makeCheckout() throws Exception {
    write(".ci/long", Files.readString(MarkdownPage.CHECKOUT.resolve(".ci/long")));
    write(
        ".ci/maven",
        """
        #!/bin/sh
        echo "mvn $*"
        case "$*" in
        *"groups=$FAILS "*) echo "Tests of all modules: 1 passed, 1 failed, 0 skipped"; exit 1 ;;
        *"groups=$SKIPS "*) echo "Tests of all modules: 0 passed, 0 failed, 2 skipped" ;;
        *"groups=$KILLED "*) kill -9 "$SUITE" ;;
        *) echo "Tests of all modules: 2 passed, 0 failed, 0 skipped" ;;
        esac
        """);
    write(
        "tests/testing/src/main/java/dev/tasuki/testing/LongSuite.java",
        """
        public static final String ONE = "one";
        public static final String ONE_MORE = "one-more";
        public static final String LAST = "last";
        """);
    write("a/src/test/OneIT.java", "@Tag(LongSuite.ONE) @Tag(LongSuite.LAST)");
    write("b/src/test/MoreIT.java", "@Tag(LongSuite.ONE_MORE) @Tag(LongSuite.LAST)");
    write(".gitignore", "target/");
    assertThat(shell("chmod +x .ci/* && git init -q && git add . && " + COMMIT)).endsWith("exit 0");
  }

  @Test
  void itGoesOnAfterAFailureAndThenRepeatsOnlyWhatHasNotPassed() throws Exception {
    assertThat(shell("FAILS=one SKIPS=one-more .ci/long all"))
        .contains("-pl a -Dgroups=one ", "-pl b -Dgroups=one-more ", "-pl a,b -Dgroups=last ")
        .containsPattern("one +failed on \\w{9} .*\none-more +ran no test .*\nlast +passed on ")
        .endsWith("exit 1");
    assertThat(shell(".ci/long all"))
        .contains("groups=one ", "groups=one-more ")
        .doesNotContain("groups=last")
        .endsWith("exit 0");
    assertThat(shell(".ci/long all")).doesNotContain("mvn").endsWith("exit 0");
  }

  @Test
  void itResumesAtThePartDuringWhichItWasKilled() throws Exception {
    shell("KILLED=one-more SUITE=$$ exec .ci/long all");

    assertThat(shell(".ci/long"))
        .containsPattern("one +passed .*\none-more +began .* has not ended\nlast +has not run");
    assertThat(shell(".ci/long all")).doesNotContain("groups=one ").contains("groups=one-more ");
  }

  @Test
  void aPassCountsOnlyForAWholePartOnTheSameFiles() throws Exception {
    assertThat(shell(".ci/long one -Dit.test=X >/dev/null; .ci/long all")).contains("groups=one ");
    assertThat(shell(COMMIT + "; .ci/long all")).contains("groups=one ");
    assertThat(shell("touch new; .ci/long all")).contains("groups=one ", "with changes");
    assertThat(shell(".ci/long all")).contains("groups=one ");
    assertThat(shell("rm new; .ci/long all")).contains("groups=one ");
  }

  @Test
  void anUnknownPartIsRefusedBeforeAnyRuns() throws Exception {
    assertThat(shell(".ci/long one lost"))
        .contains("no part \"lost\"", "one one-more last")
        .doesNotContain("mvn")
        .endsWith("exit 2");
  }

  @Test
  void aLongTestMustBelongToAPart() {
    Set<String> tags = Set.of("slow", LongSuite.IN_CLUSTER);
    assertThat(LongSuiteCondition.evaluate(tags, true).isDisabled()).isFalse();
    assertThat(LongSuiteCondition.evaluate(tags, false).isDisabled()).isTrue();
    assertThatThrownBy(() -> LongSuiteCondition.evaluate(Set.of("slow"), false))
        .hasMessageContaining("would never run");
  }

  private void write(String name, String content) throws IOException {
    Path file = checkout.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }

  private String shell(String command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", command);
    // In a Git hook, these would point at the real checkout.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    Process shell = builder.directory(checkout.toFile()).redirectErrorStream(true).start();
    return new String(shell.getInputStream().readAllBytes(), UTF_8) + "exit " + shell.waitFor();
  }
}
