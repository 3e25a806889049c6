package dev.tasuki.configuration.installation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CarriersTest {
  @Test
  void aJvmOnOneCoreGoesOnWhileManyVirtualThreadsWaitForAClass() throws Exception {
    Path classes =
        Path.of(PinnedCarriers.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:ActiveProcessorCount=1",
                Installation.CARRIERS,
                "-cp",
                classes.toString(),
                PinnedCarriers.class.getName())
            .start();
    try {
      assertThat(java.waitFor()).isZero();
    } finally {
      java.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dist/src/main/archive/bin/tasuki",
        "dist/src/main/archive/lib/java.sh",
        "deploy/image/Dockerfile"
      })
  void everyLauncherSetsTheCarriers(String launcher) throws IOException {
    assertThat(Files.readString(Path.of(System.getProperty("tasuki.home"), launcher)))
        .contains(Installation.CARRIERS);
  }
}
