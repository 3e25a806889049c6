package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.command.ShellSession;
import dev.tasuki.cli.importer.draft.Alternatives.Relation;
import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftBody;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;

/** Reads a Markdown file from top to bottom. What becomes no step stays as a comment. */
final class MarkdownSteps {
  private final Draft draft;
  private final MarkdownTree tree;
  private final ShellSession shell;
  private final CollectedSteps steps;
  private final SectionProse prose = new SectionProse();
  private final ManualItems items;
  private String title;
  private String summary = "";
  private int stepsBeforeHeading;
  private int stepsBeforeProcedure;

  private MarkdownSteps(Draft draft, MarkdownTree tree, String text) {
    this.draft = draft;
    this.tree = tree;
    shell = new ShellSession(draft, text);
    steps = new CollectedSteps(draft, shell);
    items = new ManualItems(steps, prose);
    title = tree.title;
  }

  static DraftBody read(Draft draft, MarkdownTree tree, String text, List<Node> blocks) {
    MarkdownSteps reader = new MarkdownSteps(draft, tree, text);
    blocks.forEach(reader::block);
    return reader.body();
  }

  /**
   * Reads one procedure of several.
   *
   * @param before the blocks before it that have no steps, but may set variables
   * @param after the blocks after it that have no steps
   */
  static DraftBody read(
      Draft draft,
      MarkdownTree tree,
      String text,
      List<Node> before,
      Procedures.Procedure procedure,
      List<Node> after) {
    MarkdownSteps reader = new MarkdownSteps(draft, tree, text);
    before.forEach(reader::block);
    reader.endSections(1);
    reader.title = procedure.title();
    reader.summary = "";
    reader.stepsBeforeProcedure = reader.steps.count();
    reader.begin(procedure.title(), procedure.line());
    procedure.blocks().forEach(reader::block);
    reader.items.end();
    if (reader.steps.sections.isEmpty() && !reader.prose.sentences.isEmpty()) {
      reader.proseAsTask();
    }
    after.forEach(reader::block);
    return reader.body();
  }

  private DraftBody body() {
    draft.head().requireReview();
    endSections(1);
    return new DraftBody(title, summary, steps.sections.steps(), List.of(), steps.comments);
  }

  private void block(Node node) {
    if (draft.overfull()) {
      return;
    }
    int line = MarkdownTree.line(node);
    switch (node) {
      case Heading next -> heading(next);
      case Paragraph _ -> paragraph(node);
      case FencedCodeBlock code ->
          code(code.getInfo() == null ? "" : code.getInfo(), code.getLiteral(), line + 1);
      case IndentedCodeBlock code -> code("", code.getLiteral(), line);
      case HtmlBlock html -> html(html.getLiteral(), line);
      case ListBlock list when ProseWords.ONE_OF.in(prose.lead) && hasCommand(list) ->
          options(list);
      case ListItem item -> item(item);
      case TableRow row -> row(row);
      default -> MarkdownTree.children(node).forEach(this::block);
    }
  }

  private void heading(Heading next) {
    String text = MarkdownTree.title(next);
    boolean first = prose.headingLine == 0 && isAtStart();
    Relation ofNext = HeadingChoices.relation(next);
    if (ofNext == Relation.FIRST_OPTION && !prose.relation.isAlternative()) {
      // The prose only introduces the options, and is no task.
      prose.sentences.clear();
    }
    endSections(next.getLevel());
    begin(text, MarkdownTree.line(next));
    prose.relation = ofNext;
    if (first && (title.isEmpty() || next.getLevel() == 1)) {
      title = title.isEmpty() ? text : title;
      return;
    }
    steps.comments.add("== " + text);
    // In a document about a rollback, a heading that mentions it is an ordinary step.
    boolean optional =
        ProseWords.OPTIONAL_SECTION.in(text)
            && (!ProseWords.OPTIONAL_SECTION.in(title)
                || !ProseWords.NUMBERED.in(text)
                || ProseWords.ONLY_IF.in(text));
    boolean appendix = !isAtStart() && ProseWords.APPENDIX.in(text);
    steps.sections.heading(next.getLevel(), text, ofNext, optional || appendix);
  }

  private boolean isAtStart() {
    return steps.count() == stepsBeforeProcedure;
  }

  private void begin(String text, int line) {
    prose.begin(text, line);
    shell.endSection();
    stepsBeforeHeading = steps.count();
  }

  private void endSections(int level) {
    items.end();
    if (steps.count() == stepsBeforeHeading
        && prose.describesWork()
        && !prose.heading.equals(title)) {
      proseAsTask();
    }
    steps.sections.close(level);
  }

  private void proseAsTask() {
    steps.comments.removeAll(prose.sentences);
    steps.instruction(String.join("\n", prose.sentences), prose.headingLine, prose.heading);
  }

  /** Each item of a list after "one of the following" is an option, with or without a command. */
  private void options(Node list) {
    items.end();
    for (Node item : MarkdownTree.children(list)) {
      String text = item.getFirstChild() == null ? "" : MarkdownTree.text(item.getFirstChild());
      int before = steps.count();
      prose.lead = "";
      steps.sections.option(SectionProse.titleOf(text), item.getPrevious() == null);
      MarkdownTree.children(item).forEach(this::block);
      items.end();
      if (steps.count() == before && !text.isBlank()) {
        steps.comments.remove(text);
        steps.instruction(text, MarkdownTree.line(item), SectionProse.titleOf(text));
      }
      steps.sections.closeLast();
      prose.endStep();
    }
    steps.sections.endChoices();
  }

  /** "The pod has one of the following states" introduces no options. */
  private static boolean hasCommand(Node node) {
    return node instanceof FencedCodeBlock
        || (node instanceof Code code && CodeBlocks.isCommand(code.getLiteral()))
        || MarkdownTree.children(node).stream().anyMatch(MarkdownSteps::hasCommand);
  }

  private void paragraph(Node node) {
    if (!(node.getParent() instanceof ListItem)
        && Relation.of(MarkdownTree.text(node)).isAlternative()) {
      items.end();
    }
    List<String> lines = tree.written(node);
    int first = 0;
    while (first < lines.size() && !isTyped(lines.get(first))) {
      first++;
    }
    if (first == lines.size()) {
      sentence(MarkdownTree.text(node), MarkdownTree.code(node), MarkdownTree.line(node), false);
      return;
    }
    sentence(String.join("\n", lines.subList(0, first)), List.of(), MarkdownTree.line(node), false);
    commands(lines.subList(first, lines.size()), MarkdownTree.line(node) + first);
  }

  private static boolean isTyped(String line) {
    return line.startsWith("$ ") || CodeBlocks.isCommand(line);
  }

  private void sentence(String text, List<String> code, int line, boolean inTable) {
    if (text.isBlank()) {
      return;
    }
    if (summary.isEmpty() && isAtStart() && steps.sections.atTop()) {
      summary = text;
    }
    steps.comments.add(text);
    prose.sentences.add(text);
    items.noteSentence();
    InlineCommands inline = InlineCommands.of(text, code);
    if (inline.hasWords()) {
      prose.leadWith(text, inline.around(), inTable);
    }
    if (!inline.lines().isEmpty()
        && !ProseWords.PROHIBITION.in(inline.around())
        && !prose.isBackground()) {
      commands(inline.lines(), line)
          .filter(_ -> inline.hasWords())
          .ifPresent(first -> first.decide(draft.text("draft.todo.sentence")));
    }
  }

  /** Unless a table lists steps, its reader looks up one row and does not run them all. */
  private void row(TableRow row) {
    String text = MarkdownTree.text(row);
    String head = MarkdownTree.text(row.getParent().getParent().getFirstChild());
    List<String> code = InlineCommands.candidatesIn(row);
    boolean lookedUp =
        !ProseWords.STEP_COLUMN.in(head)
            && !ProseWords.NUMBERED.in(text)
            && !InlineCommands.of(text, code).lines().isEmpty();
    if (lookedUp) {
      items.end();
      steps.sections.row(text);
    }
    sentence(text, code, MarkdownTree.line(row), true);
    if (lookedUp) {
      steps.sections.closeLast();
    }
  }

  private void item(ListItem item) {
    int before = steps.count();
    ManualItems.Mark mark = items.mark(item);
    MarkdownTree.children(item).forEach(this::block);
    boolean onlyLink = String.join("", tree.written(item)).matches("[^\\[]*\\[[^]]*]\\(#[^)]*\\)");
    if (steps.count() == before && !onlyLink && !prose.isBackground()) {
      items.take(item, mark);
    }
  }

  private void html(String html, int line) {
    MarkdownTree.preformatted(html)
        .ifPresentOrElse(text -> code("", text, line), () -> steps.comments.add(html.strip()));
  }

  private void code(String info, String text, int line) {
    String language = info.toLowerCase(Locale.ROOT).replaceFirst("(?s)[\\s:{,].*", "");
    if (text.isBlank()) {
      return;
    }
    switch (CodeBlocks.kindOf(language, text, prose.announcesOutput())) {
      case COMMANDS -> commands(text.lines().toList(), line);
      case OTHER_PROGRAM ->
          blockAsTask(
              text,
              line,
              draft.text(
                  "draft.why.language",
                  language.matches("|.*sh") && text.startsWith("#!")
                      ? text.lines().findFirst().orElseThrow()
                      : language));
      case MIXED -> blockAsTask(text, line, draft.text("draft.why.mixed", language));
      case UNKNOWN -> blockAsTask(text, line, "");
      case TEXT -> steps.comments.add(text.stripTrailing().indent(2).stripTrailing());
    }
  }

  private void blockAsTask(String text, int line, String why) {
    items.endBeforeBlock();
    steps.task(text, line, prose.titleOfStep(), why, true, prose.labelOfStep());
    prose.endStep();
  }

  private Optional<DraftStep> commands(List<String> lines, int line) {
    items.endBeforeBlock();
    return steps.commands(lines, line, prose);
  }
}
