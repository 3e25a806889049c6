package dev.tasuki.testrunner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.values.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests of everything that Tasuki ships, run by the command. */
final class ShippedRunbookTestsIT {
  @Test
  void everyRunbookHasTestsThatPassAndReachAllOfIt() {
    List<String> arguments = new ArrayList<>(List.of("--min-coverage", "100", "--output", "json"));
    arguments.addAll(Library.shipped().runbooks().keySet());
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    int code =
        RunbookTestApplication.run(arguments, Map.of(), false, new PrintStream(out, true, UTF_8));

    assertThat(out.toString(UTF_8)).startsWith("{");
    JsonNode files = Json.read(out.toString(UTF_8), JsonNode.class).required("files");
    assertThat(files).isNotEmpty().hasSameSizeAs(Library.shippedTests());
    assertThat(files.valueStream().flatMap(ShippedRunbookTestsIT::faults)).isEmpty();
    assertThat(code).isZero();
  }

  /** The warnings and errors of a file, its failed cases, and the steps that no case reaches. */
  private static Stream<String> faults(JsonNode file) {
    return Stream.of(
            file.required("problems").valueStream(),
            file.required("cases").valueStream().filter(one -> !one.required("passed").asBoolean()),
            file.at("/coverage/unreached").valueStream())
        .flatMap(faults -> faults)
        .map(fault -> file.required("file").asText() + ": " + fault);
  }
}
