package dev.tasuki.cli.importer.command;

import dev.tasuki.cli.importer.draft.Alternatives.Part;
import dev.tasuki.cli.importer.draft.Alternatives.Relation;
import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.ProseWords;
import dev.tasuki.cli.importer.shell.DependentStatements;
import dev.tasuki.cli.importer.shell.ShellStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the code blocks of one document as one shell would, one after the other. */
public final class ShellSession {
  private static final Pattern PRINTED =
      Pattern.compile("cat\\s*<<\\s*(\\w+)\\n(?:[^`$]++|\\$(?!\\())*+(?<=\\w)");

  private final Draft draft;
  private final List<Part> parts = new ArrayList<>();

  /** The part that is being read. {@code label} holds the comment above it. */
  private final ShellSteps part;

  private String label = "";

  /**
   * What came of a block.
   *
   * @param parts its steps, divided at its comments
   * @param after its text that follows the last step
   */
  public record BlockSteps(List<Part> parts, List<String> after) {}

  /**
   * A shell in which nothing is set.
   *
   * @param document all its text, to see which variables it reads
   */
  public ShellSession(Draft draft, String document) {
    this.draft = draft;
    part = new ShellSteps(draft, document);
  }

  /** A login under an earlier heading no longer says where the next commands are typed. */
  public void endSection() {
    part.manual.endSection();
  }

  /**
   * The steps of one block.
   *
   * @param firstLine its number in the document
   * @param title for steps that have no comment of their own
   * @param oneOf whether the text before it asks to choose one of its commands
   */
  public BlockSteps read(List<String> lines, int firstLine, String title, boolean oneOf) {
    String comment = "";
    boolean root = ShellStatement.hasRootPrompts(lines);
    List<String> typed =
        root
            ? lines.stream()
                .map(
                    line ->
                        !ShellStatement.followsRootPrompt(line)
                            ? line
                            : line.replaceFirst("^\\s*#\\x20(?=[a-z./])", "\\$ "))
                .toList()
            : lines;
    List<ShellStatement> statements = DependentStatements.joined(ShellStatement.split(typed));
    part.manual.prompt =
        lines.stream().flatMap(line -> ShellStatement.placeInPrompt(line).stream()).findFirst();
    boolean eachAlone = oneOf && statements.stream().noneMatch(ShellSession::describes);
    for (ShellStatement statement : statements) {
      if (draft.overfull()) {
        break;
      }
      String place = draft.text("draft.place.line", String.valueOf(firstLine + statement.line()));
      String own = comment.isEmpty() ? title : comment;
      switch (statement.kind()) {
        case COMMENT, OUTPUT -> {
          part.endScript();
          if (describes(statement)) {
            beginPart(statement.text());
            comment = ProseWords.BARE_OR.in(label) ? "" : label;
          }
          part.comments.add(statement.text());
        }
        case UNCLEAR -> part.byHand(statement.text(), place, own, draft.text("draft.why.unclear"));
        case COMPOUND -> {
          if (PRINTED.matcher(statement.text()).matches()) {
            part.comments.add(statement.text());
          } else {
            part.compound(statement.text(), place, own);
          }
          comment = "";
        }
        case COMMAND -> {
          command(statement, place, own, eachAlone);
          comment = "";
        }
      }
    }
    endPart();
    if (root && !parts.isEmpty()) {
      parts.getFirst().steps().getFirst().decide(draft.text("draft.todo.prompt"));
    }
    BlockSteps read = new BlockSteps(List.copyOf(parts), List.copyOf(part.comments));
    parts.clear();
    part.comments.clear();
    return read;
  }

  private static boolean describes(ShellStatement statement) {
    return statement.kind() == ShellStatement.Kind.COMMENT
        && !statement.text().matches("(!|kubectl\\s|aws\\s).*|\\P{L}*");
  }

  /** Of several comments above a command, one that names an option or a condition is its label. */
  private void beginPart(String comment) {
    String above = part.isEmpty() ? label : "";
    endPart();
    Relation said = Relation.of(comment);
    boolean weaker =
        said == Relation.ALWAYS
            ? Relation.of(above) != Relation.ALWAYS
            : !said.isAlternative() && Relation.of(above).isAlternative();
    label = weaker ? above : comment;
  }

  private void endPart() {
    part.endScript();
    if (!part.steps.isEmpty()) {
      parts.add(Part.of(label, part.steps));
    }
    part.steps.clear();
    label = "";
  }

  private void command(ShellStatement statement, String place, String title, boolean option) {
    String beside = statement.comment();
    boolean alone = option || Relation.of(beside) != Relation.ALWAYS;
    if (alone) {
      beginPart(option ? statement.text() : beside);
    }
    int before = part.steps.size();
    ShellWords.pipelines(statement.text()).forEach(one -> part.pipeline(one, place, title));
    if (statement.corrected()) {
      part.decide(before, draft.text("draft.todo.mended"));
    }
    if (alone) {
      endPart();
    }
  }
}
