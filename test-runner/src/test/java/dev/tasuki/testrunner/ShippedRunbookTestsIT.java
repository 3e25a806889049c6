package dev.tasuki.testrunner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.library.Library;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The tests of everything that Tasuki ships, run by the command. */
final class ShippedRunbookTestsIT {
  @Test
  void everyRunbookHasTestsThatPassAndReachAllOfIt() {
    Library library = Library.load(List.of(), StandardCatalogue.get());
    assertThat(Library.shippedTests())
        .isNotEmpty()
        .allSatisfy(
            source -> assertThat(RunbookTestFile.read(source, library).problems()).isEmpty());
    List<String> arguments = new ArrayList<>(List.of("--min-coverage", "100"));
    arguments.addAll(library.runbooks().keySet());
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    int code =
        RunbookTestApplication.run(arguments, Map.of(), false, new PrintStream(out, true, UTF_8));

    assertThat(code).as("%s", out.toString(UTF_8)).isZero();
  }
}
