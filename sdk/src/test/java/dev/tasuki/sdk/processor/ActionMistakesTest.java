package dev.tasuki.sdk.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import javax.tools.Diagnostic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the cases of mistakes.txt, each in a package of its own. */
final class ActionMistakesTest {
  private static final String TEMPLATE =
      """
      @Action(name = "<name>", summary = "Changes.", <change>)
      public class Subject extends Base<In> {
        @Action(name = "<package>.other", summary = "Does more.") <class>
        @Action(name = "<package>.undo", summary = "Undoes.")
        public static class Undo extends Base<Back> {}
        @Action(name = "<package>.get", summary = "Reads.", <read>)
        public static class Get implements Read<In, Out> {
          public Out read(In in, Context context) { return null; }
        }
      }
      abstract class Base<T extends Record> implements Change<T, Out> {
        public Preview preview(T in, Context context) { return null; }
        public Out apply(T in, Context context) { return null; }
      }
      record In(<input>) {}
      record Out(<output>) {}
      record Back(<undo>) {}
      """;
  private static final Map<String, String> USUAL =
      Map.of(
          "name", "<package>.set",
          "change", "undo = Subject.Undo.class",
          "class", "public static class A extends Base<In> {}",
          "read", "timeout = \"20s\"",
          "input", "String flag, boolean on, Speed speed",
          "output", "int previous, boolean on, Optional<String> note",
          "undo", "");
  private static final String SHARED =
      """
      public interface Types {
        record Pair(int a, Optional<String> b) {}
        record Box<T>(T value) {}
        enum Speed { FAST, SLOW }
        enum Never {}
      }
      """;

  private record Case(String where, String faulty, String healthy, String error) {}

  @Test
  void eachMistakeIsACompileErrorInItsFile(@TempDir Path folder) throws Exception {
    List<Case> cases = cases();
    var found = new PluginBuild(folder).compile(sources(cases, Case::faulty));

    assertThat(cases)
        .isNotEmpty()
        .allSatisfy(one ->
            assertThat(
                    found.stream()
                        .filter(error -> error.getKind() == Diagnostic.Kind.ERROR)
                        .filter(error ->
                            error
                                .getSource()
                                .toUri()
                                .getPath()
                                .contains("/p" + cases.indexOf(one) + "/"))
                        .map(error -> error.getMessage(Locale.ROOT)))
                .anyMatch(message -> message.contains(one.error())));
  }

  @Test
  void eachHealthyTwinCompilesWithoutAWarning(@TempDir Path folder) throws Exception {
    PluginBuild build = new PluginBuild(folder);

    assertThat(build.compile(sources(cases(), Case::healthy))).isEmpty();
    assertThat(build.contracts().toFile().list()).hasSize(4 * cases().size());
  }

  private static List<Case> cases() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/mistakes.txt")).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(" \\| ", -1))
        .map(parts -> new Case(parts[0], parts[1], parts[2], parts[3]))
        .toList();
  }

  private static Map<String, String> sources(List<Case> cases, Function<Case, String> variant) {
    Map<String, String> sources = new TreeMap<>(Map.of("shared.Types", SHARED));
    for (Case one : cases) {
      String source =
          "import shared.Types.*; import <package>.Subject.*;\n"
              + TEMPLATE.replace("<" + one.where() + ">", variant.apply(one));
      for (Map.Entry<String, String> usual : USUAL.entrySet()) {
        source = source.replace("<" + usual.getKey() + ">", usual.getValue());
      }
      String name = "p" + cases.indexOf(one);
      sources.put(name + ".Subject", source.replace("<package>", name));
    }
    return sources;
  }
}
