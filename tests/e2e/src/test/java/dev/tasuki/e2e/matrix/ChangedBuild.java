package dev.tasuki.e2e.matrix;

import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The next release of the interpreter, as its author could have written it: by its rules a run sets
 * one timer more when it begins, and ends with another message.
 */
enum ChangedBuild {
  /** As {@code docs/develop/changing-workflows.md} says: a number more, and both behind it. */
  BEHIND_THE_VERSION(RuleChange.LATEST + 1),
  /** For every run, whatever rules it began with. */
  FOR_EVERYBODY(RuleChange.FIRST);

  static final String TIMER = "by the next rules";
  static final String OLD_MESSAGE = "Every step is done.";
  static final String NEW_MESSAGE = "Every step is done, " + TIMER + ".";

  private static final String OLD_TEXT = "Text.of(\"ending.all-done\")";
  private static final Path SOURCES = Path.of("workflows", "src", "main", "java");

  private final int semantics;

  ChangedBuild(int semantics) {
    this.semantics = semantics;
  }

  /**
   * Compiles it.
   *
   * @param home the checkout
   * @param folder for sources and classes
   * @return the classes that replace ours
   */
  Path compile(Path home, Path folder) {
    Path interpreter = copy(home, folder, Interpreter.class);
    Path changes = copy(home, folder, RuleChange.class);
    replace(changes, "enum RuleChange {", "enum RuleChange { NEXT(%d),".formatted(semantics));
    String condition = "run.memory.follows(%s.NEXT)".formatted(RuleChange.class.getName());
    replace(
        interpreter,
        "run.memory.start(started.semantics(), run.now);",
        """
        {
          run.memory.start(started.semantics(), run.now);
          if (%s) {
            run.orders.add(new RunOrder.StartTimer("next", java.time.Duration.ofDays(77), "%s"));
          }
        }
        """
            .formatted(condition, TIMER));
    replace(
        interpreter,
        OLD_TEXT,
        "(%s ? Text.literal(\"%s\") : %s)".formatted(condition, NEW_MESSAGE, OLD_TEXT));
    Path classes = folder.resolve("classes");
    compile(List.of(interpreter, changes), classes);
    return classes;
  }

  private static Path copy(Path home, Path folder, Class<?> type) {
    Path source = Path.of(type.getName().replace('.', '/') + ".java");
    Path copy = folder.resolve(source);
    try {
      Files.createDirectories(copy.getParent());
      return Files.copy(home.resolve(SOURCES).resolve(source), copy);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot copy " + source, e);
    }
  }

  private static void replace(Path file, String what, String by) {
    try {
      String source = Files.readString(file);
      if (source.split(Pattern.quote(what), -1).length != 2) {
        throw new AssertionError(
            "\"%s\" is to stand in %s once; write this test for the source of today"
                .formatted(what, file.getFileName()));
      }
      Files.writeString(file, source.replace(what, by));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot change " + file, e);
    }
  }

  private static void compile(List<Path> sources, Path classes) {
    JavaCompiler compiler =
        Optional.ofNullable(ToolProvider.getSystemJavaCompiler())
            .orElseThrow(() -> new AssertionError("this JVM has no compiler; tests run on a JDK"));
    StringWriter said = new StringWriter();
    List<String> options = new ArrayList<>();
    options.addAll(
        List.of(
            "-classpath",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            "-d",
            classes.toString()));
    options.addAll(List.of("-proc:none", "-implicit:none", "-parameters", "-nowarn"));
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      Files.createDirectories(classes);
      boolean compiled =
          compiler
              .getTask(
                  said,
                  files,
                  null,
                  options,
                  null,
                  files.getJavaFileObjects(sources.toArray(Path[]::new)))
              .call();
      if (!compiled) {
        throw new AssertionError("the changed interpreter does not compile:\n" + said);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot compile into " + classes, e);
    }
  }
}
