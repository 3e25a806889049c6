package dev.tasuki.runbook.message;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The texts that Java sources put together, with {@link #VALUE} wherever a value is put in. */
final class SaidTexts extends TreeScanner<List<String>, List<String>> {
  static final String VALUE = "77";

  /** Methods that look for a text, and say nothing. */
  private static final Set<String> LOOKING =
      Set.of(
          "compile",
          "contains",
          "endsWith",
          "equals",
          "matches",
          "replace",
          "replaceFirst",
          "startsWith");

  private final String unsaid;

  private SaidTexts(String unsaid) {
    this.unsaid = unsaid;
  }

  /**
   * The texts of these files.
   *
   * @param unsaid a pattern of the exceptions whose messages are left out
   */
  static List<String> in(Collection<Path> sources, String unsaid) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
      List<String> texts = new ArrayList<>();
      for (CompilationUnitTree unit : task.parse()) {
        new SaidTexts(unsaid).scan(unit, texts);
      }
      return texts;
    }
  }

  @Override
  public List<String> visitLiteral(LiteralTree node, List<String> texts) {
    return says(node) ? say(node, texts) : texts;
  }

  @Override
  public List<String> visitBinary(BinaryTree node, List<String> texts) {
    return says(node) ? say(node, texts) : super.visitBinary(node, texts);
  }

  @Override
  public List<String> visitMethodInvocation(MethodInvocationTree node, List<String> texts) {
    if (says(node)) {
      return say(node, texts);
    }
    if (LOOKING.contains(name(node)) || logs(node)) {
      scan(node.getMethodSelect(), texts);
      return texts;
    }
    return super.visitMethodInvocation(node, texts);
  }

  /** Mistakes of Tasuki itself are told to its developers. */
  @Override
  public List<String> visitNewClass(NewClassTree node, List<String> texts) {
    return node.getIdentifier().toString().matches(unsaid)
        ? texts
        : super.visitNewClass(node, texts);
  }

  @Override
  public List<String> visitAnnotation(AnnotationTree node, List<String> texts) {
    return texts;
  }

  private List<String> say(ExpressionTree node, List<String> texts) {
    texts.add(text(node));
    scanValues(node, texts);
    return texts;
  }

  private static boolean says(ExpressionTree node) {
    return switch (node) {
      case LiteralTree literal -> literal.getValue() instanceof String;
      case ParenthesizedTree inner -> says(inner.getExpression());
      case BinaryTree sum when sum.getKind() == Tree.Kind.PLUS ->
          says(sum.getLeftOperand()) || says(sum.getRightOperand());
      case MethodInvocationTree call when name(call).equals("formatted") -> says(receiver(call));
      default -> false;
    };
  }

  private static String text(ExpressionTree node) {
    if (!says(node)) {
      return VALUE;
    }
    return switch (node) {
      case LiteralTree literal ->
          String.valueOf(literal.getValue()).replaceAll("%(?:04X|[sd])", VALUE);
      case ParenthesizedTree inner -> text(inner.getExpression());
      case BinaryTree sum -> text(sum.getLeftOperand()) + text(sum.getRightOperand());
      case MethodInvocationTree call -> text(receiver(call));
      default -> VALUE;
    };
  }

  /** What is put into a text may say something itself. */
  private void scanValues(ExpressionTree node, List<String> texts) {
    if (!says(node)) {
      scan(node, texts);
      return;
    }
    switch (node) {
      case ParenthesizedTree inner -> scanValues(inner.getExpression(), texts);
      case BinaryTree sum -> {
        scanValues(sum.getLeftOperand(), texts);
        scanValues(sum.getRightOperand(), texts);
      }
      case MethodInvocationTree call -> {
        scanValues(receiver(call), texts);
        scan(call.getArguments(), texts);
      }
      default -> {}
    }
  }

  private static String name(MethodInvocationTree call) {
    return switch (call.getMethodSelect()) {
      case MemberSelectTree member -> member.getIdentifier().toString();
      case IdentifierTree own -> own.getName().toString();
      default -> "";
    };
  }

  private static ExpressionTree receiver(MethodInvocationTree call) {
    return call.getMethodSelect() instanceof MemberSelectTree member
        ? member.getExpression()
        : call.getMethodSelect();
  }

  private static boolean logs(MethodInvocationTree call) {
    return Set.of("debug", "info", "warn", "error").contains(name(call))
        && receiver(call).toString().matches("(?i)log|.*getLogger.*");
  }
}
