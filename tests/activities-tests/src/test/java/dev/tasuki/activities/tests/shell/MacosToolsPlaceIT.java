package dev.tasuki.activities.tests.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.script.ScriptState;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * The supervisor without /proc and setsid, and with tools that take only the options of Apple's.
 * Set {@code TASUKI_TEST_BASH} to the path of a bash 3.2 to use the shell of macOS too.
 */
@EnabledOnOs(OS.LINUX)
class MacosToolsPlaceIT extends ShellCases {
  private static final ScriptState REBOOTED = new ScriptState.Lost(Text.of("shell.lost.rebooted"));

  @Override
  String installation() {
    return "sh '" + Path.of("src/test/resources/macos-tools.sh").toAbsolutePath() + "'";
  }

  @Override
  long floodBytes() {
    return 5_000_000;
  }

  @Override
  boolean seesDescriptors() {
    return false;
  }

  @Override
  byte[] delivered(byte[] request) {
    return new String(request, ISO_8859_1).replace("/proc/", "/none/").getBytes(ISO_8859_1);
  }

  @Test
  void aReservationOfAnEarlierBootMayHaveBeenUsedAndStartsNothing() {
    sh("echo 7C1D0E52-0000-4000-8000-000000000002 >boot");

    start("touch ran");

    assertThat(end().state()).isEqualTo(REBOOTED);
    assertThat(home.resolve("ran")).doesNotExist();
  }

  @Test
  void aPsThatFailsProvesNoEndAndIsNamedBeforeTheApproval() {
    start(WAITS);
    awaitReady();
    ShellPlace blind = place(shell("export PS_FAILS=yes;"));

    assertFails(() -> blind.stop(reservation), RunbookError.TARGET_TRANSIENT, "complete");
    assertThat(blind.askForTools("sh").orElseThrow().english()).contains("\"ps\"");
    assertThat(place.askForTools("sh")).isEmpty();
    assertThat(now().state()).isEqualTo(new ScriptState.Running());
  }

  @Test
  void anOrphanWhoseEnvironmentIsHiddenIsAwaitedAndNotSignalled() {
    start(
        "env -i sh -c 'echo $$ >child.pid; echo ready; read x <gate' & echo $$ >script.pid; kill -KILL $PPID");
    awaitReady();
    await(() -> succeeds("[ -s script.pid ]") && !isAlive("script"));

    assertThat(now().state()).isEqualTo(new ScriptState.Running());
    assertThat(place.stop(reservation)).isFalse();
    assertThat(isAlive("child")).isTrue();
    sh("echo >gate");
  }
}
