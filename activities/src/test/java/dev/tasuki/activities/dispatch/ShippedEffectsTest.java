package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code Prepared} also takes strings, for the sake of users' own actions, and those are never
 * translated. So this test asks the compiler what the shipped handlers pass to it.
 */
class ShippedEffectsTest {
  private static final Pattern GIVES_EFFECTS =
      Pattern.compile("\\bPrepared\\.[a-z]|new Look\\(|List<Text> effects\\b");

  @Test
  void everyEffectOfAShippedHandlerHasAKey() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (GIVES_EFFECTS.matcher(Files.readString(file)).find()) {
          sources.add(file);
        }
      }
    }

    assertThat(sources).hasSizeGreaterThan(50);
    assertThat(withoutKey(sources)).as("use Text.of, with a key of effects_en").isEmpty();
  }

  @Test
  void anEffectWithoutAKeyIsNoticed(@TempDir Path folder) throws IOException {
    String source =
        """
        import dev.tasuki.activities.handler.Prepared;
        import dev.tasuki.protocol.activity.Look;
        import dev.tasuki.values.message.Text;
        import java.util.List;

        class Careless {
          void prepare(boolean all, String name) {
            Prepared.change(null, List.of(Text.of("effect.reads-only"), Text.literal(name)), null);
            Prepared.change(null, List.of(Text.of("effect.reads-only"), name), null);
            Prepared.inSteps(null, () -> all ? List.of(Text.EMPTY) : List.of("one"), null);
            Prepared.nothing(null, List.of(Text.literal("does it")), "", false);
            Prepared.nothing(null, List.of(Text.unkeyed(name)), "", false);
            new Look(null, List.of(name), null);
          }
        }
        """;

    assertThat(withoutKey(List.of(Files.writeString(folder.resolve("Careless.java"), source))))
        .containsExactly(
            "List.of(Text.of(\"effect.reads-only\"), name)",
            "List.of(\"one\")",
            "Text.literal(\"does it\")",
            "Text.unkeyed(name)",
            "new Look(null, List.of(name), null)");
  }

  /** An approval that is stored with other words would no longer match its step. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          fact.none | none
          fact.list | A in all: B
          fact.list.more | A, and B more
          fact.operation | A, B
          fact.operation.automated | automated sync
          fact.operation.somebody | somebody
          fact.operation.waits | not taken up yet
          fact.source | A B at C
          fact.certificate | A by B C
          fact.csr | A of groups B asks C for D; the request is E
          fact.csr.valid | A, valid for B s
          fact.csr.unproven | A, not proven to be the requester's
          fact.csr.illegible | cannot be read: A
          fact.logs.on-node | A on node B
          fact.resources | A has B
          fact.csr.address | it asks for an IP address of A bytes, not 4 or 16
          fact.csr.not-pkcs10 | it is no PKCS #10 request
          fact.csr.too-large | it is larger than 1 MiB
          fact.csr.not-base64 | it is not written in base64
          fact.csr.not-pem | it is not one PEM block CERTIFICATE REQUEST and nothing else
          fact.csr.pem-not-base64 | its PEM block is not written in base64
          fact.csr.extensions-twice | it asks for extensions more than once
          fact.csr.not-der | it is not encoded as DER has to be
          fact.csr.subject-not-text | a name in its subject is no text
          """)
  void aTextThatIsAlsoAnApprovalFactKeepsItsEnglish(String key, String english) {
    assertThat(Text.of(key, "A", "B", "C", "D", "E").english()).isEqualTo(english);
  }

  private static List<String> withoutKey(List<Path> sources) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      JavacTask task =
          (JavacTask) compiler.getTask(null, files, null, List.of("-proc:none"), null, units);
      var parsed = task.parse();
      var _ = task.analyze();
      List<String> found = new ArrayList<>();
      parsed.forEach(unit -> new WithoutKey(Trees.instance(task)).scan(unit, found));
      return found;
    }
  }

  private static final class WithoutKey extends TreePathScanner<List<String>, List<String>> {
    private final Trees trees;

    WithoutKey(Trees trees) {
      this.trees = trees;
    }

    @Override
    public List<String> visitMethodInvocation(MethodInvocationTree call, List<String> found) {
      String method = call.getMethodSelect().toString();
      if (method.matches("Prepared\\.\\w+")) {
        check(call.getArguments().get(1), found);
      } else if (method.equals("Text.unkeyed")
          || (method.equals("Text.literal")
              && call.getArguments().getFirst() instanceof LiteralTree)) {
        found.add(call.toString());
      }
      return super.visitMethodInvocation(call, found);
    }

    @Override
    public List<String> visitNewClass(NewClassTree made, List<String> found) {
      if (made.getIdentifier().toString().equals("Look")) {
        found.add(made.toString());
      }
      return super.visitNewClass(made, found);
    }

    private void check(Tree effects, List<String> found) {
      switch (effects) {
        case LambdaExpressionTree later -> check(later.getBody(), found);
        case ConditionalExpressionTree either -> {
          check(either.getTrueExpression(), found);
          check(either.getFalseExpression(), found);
        }
        default -> {
          String type =
              String.valueOf(trees.getTypeMirror(new TreePath(getCurrentPath(), effects)));
          String texts = "java.util.List<" + Text.class.getName() + ">";
          if (!List.of(texts, "java.util.function.Supplier<" + texts + ">").contains(type)) {
            found.add(effects.toString());
          }
        }
      }
    }
  }
}
