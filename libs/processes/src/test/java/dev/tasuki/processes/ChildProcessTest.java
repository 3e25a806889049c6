package dev.tasuki.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessTest {
  private static final Duration SOON = Duration.ofSeconds(10);

  @TempDir Path folder;

  @Test
  void thePidIsTheProgramsOwn() throws IOException {
    try (ChildProcess child = start("sh", "-c", "echo $$; exec sleep 60")) {
      child.awaitReady(SOON, () -> log().contains("\n"));
      assertThat(log().strip()).isEqualTo(Long.toString(child.pid()));
      child.kill();
      assertThat(child.alive()).isFalse();
    }
  }

  @Test
  void whatIsAskedToEndMayFinishFirst() {
    ChildProcess child =
        start(
            "sh",
            "-c",
            "trap 'sleep 0.5; echo finished; exit' TERM; echo up; while :; do sleep 0.1; done");
    child.awaitReady(SOON, () -> log().contains("up"));
    child.stop(SOON);
    assertThat(log()).contains("finished");
  }

  @Test
  void whatEndsWhileItStartsIsToldWithTheEndOfItsLog() {
    ChildProcess child = start("sh", "-c", "echo the reason; exit 7");
    assertThatThrownBy(() -> child.awaitReady(SOON, () -> false))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining("ended with code 7")
        .hasMessageContaining("the reason");
  }

  @Test
  void aChildDoesNotOutliveAParentThatIsKilled() throws Exception {
    Path pid = folder.resolve("grandchild.pid");
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    try (ChildProcess parent =
        start(
            java.toString(),
            "-Xmx32m",
            "-cp",
            System.getProperty("java.class.path"),
            ParentOfOne.class.getName(),
            pid.toString())) {
      parent.awaitReady(Duration.ofSeconds(30), () -> Files.exists(pid));
      long grandchild = Long.parseLong(Files.readString(pid));
      assertThat(ProcessHandle.of(grandchild)).isPresent();
      parent.kill();
      assertThat(
              Await.until(
                  SOON,
                  () -> ProcessHandle.of(grandchild).filter(ProcessHandle::isAlive).isEmpty()))
          .isTrue();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aServiceInItsOwnGroupStillEndsWithTheGroupOfItsParent() throws Exception {
    Path pid = folder.resolve("service.pid");
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    try (ChildProcess parent =
        start(
            "setsid",
            java.toString(),
            "-Xmx32m",
            "-cp",
            System.getProperty("java.class.path"),
            ParentOfOne.class.getName(),
            pid.toString(),
            "own-group")) {
      parent.awaitReady(Duration.ofSeconds(30), () -> Files.exists(pid));
      ProcessHandle service = ProcessHandle.of(Long.parseLong(Files.readString(pid))).orElseThrow();
      assertThat(Await.until(SOON, () -> service.info().command().orElse("").endsWith("sleep")))
          .isTrue();
      String group =
          Files.readString(Path.of("/proc/" + service.pid() + "/stat")).split(" ", -1)[4];
      assertThat(group).isEqualTo(Long.toString(service.pid()));

      assertThat(new ProcessBuilder("sh", "-c", "kill -KILL -" + parent.pid()).start().waitFor())
          .isZero();

      assertThat(Await.until(SOON, () -> !service.isAlive())).isTrue();
    }
  }

  private String log() {
    try {
      Path file = folder.resolve("log");
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private ChildProcess start(String... command) {
    return ChildProcess.start(
        new ChildProcess.Launch("test", List.of(command), new TreeMap<>(), folder.resolve("log")));
  }
}
