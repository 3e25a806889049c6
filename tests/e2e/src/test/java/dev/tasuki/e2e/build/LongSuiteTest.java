package dev.tasuki.e2e.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.sandbox.process.ProgramOutput;
import dev.tasuki.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No long test is left out of {@code .ci/long}, where nobody would ever run it. */
final class LongSuiteTest {
  private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
  private static final String SCRIPT = HOME.resolve(".ci/long").toString();
  private static final Pattern HAS_A_LONG_FORM =
      Pattern.compile(
          "(?m)^ *@OnlyInKillMatrix|\"tasuki\\.(kill-matrix|upgrade|model\\.runbooks)\""
              + "|KillMatrixIT\\.ALL|AlertSetup\\.FULL");

  @Test
  void thePartsNameExactlyTheClassesThatHaveALongForm() throws IOException {
    Set<String> named = new TreeSet<>();
    for (String part : ProgramOutput.of(List.of(SCRIPT)).ofSuccess().lines().toList()) {
      List<String> columns = List.of(part.split(" +", -1));
      List<String> classes = List.of(columns.get(2).split(",", -1));
      List<String> found = new ArrayList<>();
      for (String module : columns.get(1).split(",", -1)) {
        found.addAll(longClasses(Modules.folder(module)));
      }
      assertThat(found).as("in the modules of %s", columns.getFirst()).containsAll(classes);
      named.addAll(classes);
    }
    for (Path module : Modules.folders()) {
      if (Files.exists(module.resolve("src/test"))) {
        assertThat(longClasses(module)).as("of %s", module.getFileName()).isSubsetOf(named);
      }
    }
  }

  @Test
  void anUnknownPartIsRefusedWithTheNamesOfAll() {
    ProgramOutput said = ProgramOutput.of(List.of(SCRIPT, "kill"));
    assertThat(said.code()).isEqualTo(2);
    assertThat(said.text()).contains("no part \"kill\"", "kills upgrade library-1");
  }

  private static List<String> longClasses(Path module) throws IOException {
    List<String> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(module.resolve("src/test"))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.matches(".*(IT|Test)\\.java")
            && HAS_A_LONG_FORM.matcher(Files.readString(file)).find()) {
          classes.add(name.replace(".java", ""));
        }
      }
    }
    return classes;
  }
}
