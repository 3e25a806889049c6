package dev.tasuki.values.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Reads the sources of all modules. */
class TextKeysTest {
  private static final Pattern KEY = Pattern.compile("\"([\\w.-]+)\"");
  private static final Pattern PASSES_KEY_ON =
      Pattern.compile("\\b(text|tell|told|usage|wrongUsage)$");
  private static final Path BUNDLES =
      Path.of("../../libs/texts/src/main/resources/dev/tasuki/texts");

  private static final List<String> LABELS =
      Bundles.LABELS.stream()
          .flatMap(name ->
              read(BUNDLES.resolve("label/" + name + "_en.properties"))
                  .stringPropertyNames()
                  .stream())
          .toList();

  @Test
  void aKeyStandsInOnePairOfFiles() throws IOException {
    Set<String> seen = new HashSet<>();
    assertThat(keys("_en.properties")).filteredOn(key -> !seen.add(key)).isEmpty();
    assertThat(keys("_ja.properties")).hasSameSizeAs(seen).allMatch(seen::contains);
  }

  /** The later sentence would silently replace the earlier one. */
  @Test
  void noFileHasAKeyTwice() throws IOException {
    Pattern key = Pattern.compile("(?m)^[\\w.-]+(?==)");
    for (Path file : files(BUNDLES, ".properties")) {
      assertThat(key.matcher(Files.readString(file)).results().map(MatchResult::group))
          .as("the keys of %s", file)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void everyKeyInTheCodeHasItsArgumentsInBothLanguages() throws IOException {
    assertThat(wrongCalls(sources())).isEmpty();
  }

  /** The wording of a contract finds its key, and only stored texts have the retired ones. */
  @Test
  void everySentenceIsUsed() throws IOException {
    Set<String> named = new HashSet<>();
    for (Path source : Stream.concat(sources().stream(), templates().stream()).toList()) {
      KEY.matcher(Files.readString(source)).results().forEach(key -> named.add(key.group(1)));
    }

    assertThat(files(BUNDLES, "_en.properties"))
        .filteredOn(file -> !file.getFileName().toString().matches("(retired|catalogue).*"))
        .flatMap(file -> read(file).stringPropertyNames())
        .isNotEmpty()
        .filteredOn(key -> !isNamed(key, named))
        .isEmpty();
  }

  /** A label may be named by the beginning of its key. */
  private static boolean isNamed(String key, Set<String> named) {
    return named.contains(key)
        || (isLabel(key)
            && IntStream.range(key.indexOf('.'), key.length())
                .filter(at -> key.charAt(at) == '.')
                .anyMatch(at ->
                    named.contains(key.substring(0, at + 1))
                        || (at > key.indexOf('.') && named.contains(key.substring(0, at)))));
  }

  private static boolean isLabel(String key) {
    return Bundles.LABELS.stream().anyMatch(file -> key.startsWith(file + "."));
  }

  @Test
  void everySentenceIsFoundByItsKey() throws IOException {
    assertThat(keys("_en.properties")).filteredOn(key -> !Text.exists(key)).isEmpty();
  }

  @Test
  void everyKeyInATemplateExists() throws IOException {
    Pattern key = Pattern.compile("(?:\\.text\\(\"|\"(?=web\\.))([\\w.-]*\\w)\"");
    assertThat(templates())
        .flatMap(file ->
            key.matcher(Files.readString(file)).results().map(found -> found.group(1)).toList())
        .isNotEmpty()
        .filteredOn(found -> !Text.exists(found))
        .isEmpty();
  }

  private static List<Path> templates() throws IOException {
    return files(Path.of("../../starter/src/main/jte"), ".jte");
  }

  @Test
  void aRenamedKeyIsStoredAndReadUnderItsReleasedName() throws IOException {
    Text text = Text.of("undo.none-because", "it is gone");

    assertThat(Json.write(text)).isEqualTo("[\"none\",\"it is gone\"]");
    assertThat(Json.read(Json.write(text), Text.class).argumentOf("undo.none-because", 0))
        .contains(Text.literal("it is gone"));
    Properties renamed = read(BUNDLES.resolve("stored-keys.properties"));
    assertThat(keys("_en.properties"))
        .containsAll(renamed.stringPropertyNames())
        .noneMatch(renamed::containsValue);
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules =
        Files.find(Path.of("../.."), 2, (path, attributes) -> attributes.isDirectory())) {
      for (Path root : modules.map(module -> module.resolve("src/main/java")).toList()) {
        for (Path file : Files.isDirectory(root) ? files(root, ".java") : List.<Path>of()) {
          String code = Files.readString(file);
          if (code.contains("Text.of(")
              || KEY.matcher(code).results().anyMatch(key -> isLabel(key.group(1)))) {
            sources.add(file);
          }
        }
      }
    }
    return sources;
  }

  @Test
  void aMissingKeyAndAMissingArgumentAreNoticed() throws IOException {
    assertThat(
            wrongCalls(List.of(Path.of("src/test/java/dev/tasuki/values/message/TextTest.java"))))
        .containsExactly("Text.of(\"no.such.key\")", "Text.of(\"drain.evicts\")");
  }

  private static List<String> wrongCalls(List<Path> sources) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      JavacTask task = (JavacTask) compiler.getTask(null, files, null, null, null, units);
      List<String> wrong = new ArrayList<>();
      new WrongCalls().scan(task.parse(), wrong);
      return wrong;
    }
  }

  private static final class WrongCalls extends TreeScanner<List<String>, List<String>> {
    @Override
    public List<String> visitMethodInvocation(MethodInvocationTree call, List<String> wrong) {
      String method = call.getMethodSelect().toString();
      List<? extends ExpressionTree> given = call.getArguments();
      boolean takesKey =
          !given.isEmpty()
              && (method.equals("Text.of")
                  || (PASSES_KEY_ON.matcher(method).find()
                      && KEY.matcher(given.getFirst().toString())
                          .results()
                          .anyMatch(key -> isLabel(key.group(1)))));
      if (takesKey && !fits(given.getFirst(), given.size() - 1)) {
        wrong.add(call.toString());
      }
      return super.visitMethodInvocation(call, wrong);
    }
  }

  /** Both languages show the same arguments. One that neither shows is allowed. */
  private static boolean fits(ExpressionTree key, int count) {
    if (key instanceof ConditionalExpressionTree either) {
      return fits(either.getTrueExpression(), count) && fits(either.getFalseExpression(), count);
    }
    if (!(key instanceof LiteralTree literal)) {
      return !(key instanceof BinaryTree built) || beginsAKey(built);
    }
    List<String> arguments = IntStream.range(0, count).mapToObj(at -> "97" + at).toList();
    List<Optional<List<String>>> shown =
        Stream.of(Locale.ENGLISH, Locale.JAPANESE)
            .map(language -> Bundles.fill(literal.getValue().toString(), arguments, language))
            .map(text -> text.map(said -> arguments.stream().filter(said::contains).toList()))
            .toList();
    return shown.getFirst().isPresent() && shown.getFirst().equals(shown.getLast());
  }

  /** {@code BuiltKeysTest} checks the ends of the keys that are put together at run time. */
  private static boolean beginsAKey(ExpressionTree built) {
    return switch (built) {
      case BinaryTree sum -> beginsAKey(sum.getLeftOperand());
      case LiteralTree start ->
          LABELS.stream().anyMatch(key -> key.startsWith(start.getValue().toString()));
      default -> true;
    };
  }

  private static List<String> keys(String ending) throws IOException {
    return files(BUNDLES, ending).stream()
        .map(TextKeysTest::read)
        .flatMap(bundle -> bundle.stringPropertyNames().stream())
        .toList();
  }

  private static List<Path> files(Path root, String ending) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }

  private static Properties read(Path file) {
    return Bundles.read(Bundles.class, "/dev/tasuki/texts/" + BUNDLES.relativize(file));
  }
}
