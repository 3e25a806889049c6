package dev.tasuki.sandbox.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.sandbox.demo.DemoApplication;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code tasuki up --aws}, which needs a built installation. */
final class WrongScenarioIT {
  @Test
  void aSandboxWithAWrongScenarioStartsNothing(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("aws.yaml"), "answers: [{operation: rdz:X}]");
    Path state = folder.resolve("state");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    List<String> arguments = List.of("up", "--state", state.toString(), "--aws", file.toString());
    assertThat(DemoApplication.run(arguments, System.getenv(), new PrintStream(out, true, UTF_8)))
        .isEqualTo(1);
    assertThat(out.toString(UTF_8)).contains("aws.yaml:1:23:");
    assertThat(state).doesNotExist();
  }
}
