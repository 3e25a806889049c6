package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.command.ShellSession;
import dev.tasuki.cli.importer.draft.Alternatives.Part;
import dev.tasuki.cli.importer.draft.Alternatives.Relation;
import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftBody;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;

/** Reads a Markdown file from top to bottom. What becomes no step stays as a comment. */
final class MarkdownSteps {
  private final Draft draft;
  private final MarkdownTree tree;
  private final ShellSession shell;
  private final OpenSections sections;
  private final List<String> comments = new ArrayList<>();

  /** Numbered items without a command that follow each other: they become one task. */
  private final List<String> items = new ArrayList<>();

  private int itemsLine;
  private int commentsBeforeItems;

  /** Whether nothing has been read since the last of the items. */
  private boolean afterItem;

  private String title;
  private String summary = "";
  private String heading = "";

  /** The last heading that names a step, and not a part of one such as "Command". */
  private String stepHeading = "";

  private Relation relation = Relation.ALWAYS;
  private int headingLine;

  /** The prose under the heading, and the last of it. */
  private final List<String> prose = new ArrayList<>();

  private String lead = "";

  /** The same text as {@code lead}, but including its inline commands. */
  private String leadTitle = "";

  private int made;
  private int madeBeforeHeading;

  /**
   * A label such as "Option 2: …" in the prose, kept until its steps are read. The next field is
   * the same for list items.
   */
  private String label = "";

  private String itemsLabel = "";

  private MarkdownSteps(Draft draft, MarkdownTree tree, String text) {
    this.draft = draft;
    this.tree = tree;
    shell = new ShellSession(draft, text);
    title = tree.title;
    sections = new OpenSections(draft);
  }

  static DraftBody read(Draft draft, MarkdownTree tree, String text, List<Node> blocks) {
    MarkdownSteps reader = new MarkdownSteps(draft, tree, text);
    blocks.forEach(reader::block);
    return reader.body();
  }

  /**
   * Reads one procedure of several.
   *
   * @param before blocks without steps, which may set variables; likewise those after it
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
    reader.made = 0;
    reader.begin(procedure.title(), procedure.line());
    procedure.blocks().forEach(reader::block);
    reader.endItems();
    if (reader.sections.isEmpty() && !reader.prose.isEmpty()) {
      reader.proseAsTask();
    }
    after.forEach(reader::block);
    return reader.body();
  }

  private DraftBody body() {
    endSections(1);
    return new DraftBody(title, summary, sections.steps(), List.of(), comments);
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
      case ListBlock list when ProseWords.ONE_OF.in(lead) && hasCommand(list) -> options(list);
      case ListItem item -> item(item);
      case TableRow row -> row(row);
      default -> MarkdownTree.children(node).forEach(this::block);
    }
  }

  private void heading(Heading next) {
    String text = MarkdownTree.title(next);
    boolean first = headingLine == 0 && made == 0;
    Relation ofNext = HeadingChoices.relation(next);
    if (ofNext == Relation.FIRST_OPTION && !relation.isAlternative()) {
      // The prose only introduces the options, and is no task.
      prose.clear();
    }
    endSections(next.getLevel());
    begin(text, MarkdownTree.line(next));
    relation = ofNext;
    if (first && (title.isEmpty() || next.getLevel() == 1)) {
      title = title.isEmpty() ? text : title;
      return;
    }
    comments.add("== " + text);
    // In a document about a rollback, a heading that mentions it is an ordinary step.
    boolean optional =
        ProseWords.OPTIONAL_SECTION.in(text)
            && (!ProseWords.OPTIONAL_SECTION.in(title)
                || !ProseWords.NUMBERED.in(text)
                || ProseWords.ONLY_IF.in(text));
    sections.heading(next.getLevel(), text, relation, optional);
  }

  private void begin(String text, int line) {
    heading = text;
    stepHeading = ProseWords.PART_OF_STEP.in(text) && !stepHeading.isEmpty() ? stepHeading : text;
    shell.endSection();
    relation = Relation.of(text);
    headingLine = line;
    madeBeforeHeading = made;
    prose.clear();
    lead = "";
    leadTitle = "";
    label = "";
  }

  private void endSections(int level) {
    endItems();
    if (made == madeBeforeHeading
        && !prose.isEmpty()
        && !heading.equals(title)
        && (ProseWords.WORK_SECTION.in(heading) || relation.isAlternative())
        && !ProseWords.BACKGROUND_SECTION.in(heading)) {
      proseAsTask();
    }
    sections.close(level);
  }

  private void proseAsTask() {
    comments.removeAll(prose);
    task(String.join("\n", prose), headingLine, heading, "", true, "");
  }

  /** Each item of a list after "one of the following" is an option, with or without a command. */
  private void options(Node list) {
    endItems();
    for (Node item : MarkdownTree.children(list)) {
      String text = item.getFirstChild() == null ? "" : MarkdownTree.text(item.getFirstChild());
      int before = made;
      lead = "";
      sections.option(titleOf(text), item.getPrevious() == null);
      MarkdownTree.children(item).forEach(this::block);
      endItems();
      if (made == before && !text.isBlank()) {
        comments.remove(text);
        task(text, MarkdownTree.line(item), titleOf(text), "", true, "");
      }
      sections.closeLast();
      endStep();
    }
    sections.endChoices();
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
      endItems();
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
    if (summary.isEmpty() && made == 0 && sections.atTop()) {
      summary = text;
    }
    comments.add(text);
    prose.add(text);
    afterItem = false;
    List<String> commands = code.stream().filter(one -> CodeBlocks.isCommandIn(text, one)).toList();
    String around = text;
    List<String> lines = new ArrayList<>();
    int at = 0;
    for (String command : commands) {
      int found = Math.max(at, text.indexOf(command, at));
      if (!lines.isEmpty() && ProseWords.OR.in(text.substring(at, found))) {
        lines.add("# or");
      }
      lines.add(command);
      at = Math.min(text.length(), found + command.length());
      around = around.replace(command, "");
    }
    boolean worded = around.codePoints().anyMatch(Character::isLetter);
    if (worded) {
      lead = around;
      leadTitle = inTable ? around : text;
      label = Relation.of(text).isAlternative() ? text : label;
    }
    if (!commands.isEmpty()
        && !ProseWords.PROHIBITION.in(around)
        && !ProseWords.BACKGROUND_SECTION.in(heading)) {
      commands(lines, line)
          .filter(_ -> worded)
          .ifPresent(first -> first.decide(draft.text("draft.todo.sentence")));
    }
  }

  private void row(TableRow row) {
    List<String> code = new ArrayList<>();
    for (Node cell : MarkdownTree.children(row)) {
      List<String> marked = MarkdownTree.code(cell);
      code.addAll(
          marked.isEmpty()
              ? List.of(MarkdownTree.text(cell).replaceFirst("\\x20\\|\\x20$", ""))
              : marked);
    }
    sentence(MarkdownTree.text(row), code, MarkdownTree.line(row), true);
  }

  private void item(ListItem item) {
    int before = made;
    int commentsBefore = comments.size();
    int itemsBefore = items.size();
    String labelBefore = label;
    MarkdownTree.children(item).forEach(this::block);
    if (made != before || comments.size() <= commentsBefore) {
      return;
    }
    List<String> own = comments.subList(commentsBefore, comments.size());
    String text = String.join("\n", own);
    boolean step = item.getParent() instanceof OrderedList || text.matches("(?s)\\[[\\x20xX]].*");
    boolean onlyLink = String.join("", tree.written(item)).matches("[^\\[]*\\[[^]]*]\\(#[^)]*\\)");
    if (step && !onlyLink && !ProseWords.BACKGROUND_SECTION.in(heading)) {
      label = "";
      if (itemsBefore == 0) {
        itemsLabel = labelBefore;
        itemsLine = MarkdownTree.line(item);
        commentsBeforeItems = commentsBefore;
      }
      afterItem = true;
      items.add(itemsBefore, text);
      own.clear();
    }
  }

  /** An item directly before a block is its title, also if the block is not indented under it. */
  private void beforeCommands() {
    List<String> last = afterItem && !items.isEmpty() ? List.of(items.removeLast()) : List.of();
    afterItem = false;
    if (!last.isEmpty() && items.isEmpty()) {
      label = itemsLabel;
    }
    endItems();
    comments.addAll(last);
  }

  private void endItems() {
    if (items.isEmpty()) {
      return;
    }
    List<String> texts = List.copyOf(items);
    items.clear();
    boolean one = texts.size() == 1;
    boolean gated =
        !ProseWords.CHECKLIST.in(heading) && !texts.stream().allMatch(ProseWords.ONLY_LOOKS::in);
    // What has been read since belongs to the step after them.
    List<String> since =
        comments.subList(Math.min(commentsBeforeItems, comments.size()), comments.size());
    List<String> later = List.copyOf(since);
    since.clear();
    String text = one ? texts.getFirst() : "- " + String.join("\n- ", texts);
    task(text, itemsLine, one ? titleOf(text) : heading, "", gated, itemsLabel);
    comments.addAll(later);
  }

  private void html(String html, int line) {
    if (html.contains("<pre") && !html.startsWith("<!--")) {
      String text = html.replaceAll("</?(pre|code|details|summary)\\b[^<>]*>", "");
      code(
          "",
          text.replace("&lt;", "<")
              .replace("&gt;", ">")
              .replace("&quot;", "\"")
              .replace("&amp;", "&"),
          line);
    } else {
      comments.add(html.strip());
    }
  }

  private void code(String info, String text, int line) {
    String language = info.toLowerCase(Locale.ROOT).replaceFirst("(?s)[\\s:{,].*", "");
    if (text.isBlank()) {
      return;
    }
    switch (CodeBlocks.kindOf(
        language, text, ProseWords.OUTPUT.in(lead.isEmpty() ? heading : lead))) {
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
      case TEXT -> comments.add(text.stripTrailing().indent(2).stripTrailing());
    }
  }

  private void blockAsTask(String text, int line, String why) {
    beforeCommands();
    task(text, line, titleOfStep(), why, true, labelOfStep());
    endStep();
  }

  /** Gives the first step that came of the lines. */
  private Optional<DraftStep> commands(List<String> lines, int line) {
    beforeCommands();
    boolean oneOf = ProseWords.ONE_OF.in(lead);
    ShellSession.BlockSteps read = shell.read(lines, line, titleOfStep(), oneOf);
    Optional<DraftStep> first =
        read.parts().stream().flatMap(part -> part.steps().stream()).findFirst();
    if (first.isPresent()) {
      first.get().commentFirst(comments);
      comments.clear();
      boolean asked = sections.addBlock(labelOfStep(), read.parts(), oneOf);
      if (ProseWords.PROHIBITION.in(lead) || (ProseWords.CONDITION.in(lead) && !asked)) {
        first
            .get()
            .decide(
                draft.text("draft.todo.condition", DraftText.line(DraftText.masked(lead), 200)));
      }
    }
    // A block that only sets variables is part of its item all the same.
    made++;
    endStep();
    comments.addAll(read.after());
    return first;
  }

  private void endStep() {
    lead = "";
    leadTitle = "";
    label = "";
  }

  private String labelOfStep() {
    return label.isEmpty() ? leadTitle : label;
  }

  private String titleOfStep() {
    return titleOf(leadTitle.isBlank() ? stepHeading : leadTitle);
  }

  /** The first sentence, without its number and what leads over to the command. */
  private static String titleOf(String text) {
    return DraftText.line(text, 1000)
        .replaceFirst("^(\\[[\\x20xX]]|[0-9]+(?:[.-][0-9]+)*[.)．]?(?=[\\s\u3000])|[\\s|・])+", "")
        .replaceFirst("(?s)(\\.\\s+\\p{Lu}|。|\\s\\|).*", "")
        .replaceFirst("[\\s:：.|]+$", "");
  }

  private void task(
      String text, int line, String named, String why, boolean gated, String labelled) {
    String place = draft.text("draft.place.line", String.valueOf(line));
    List<DraftStep> steps =
        draft.byHand(
            new DraftOrigin(draft.nextOrigin(), place, named, text, text), why, gated, Map.of());
    steps.getFirst().commentFirst(comments);
    comments.clear();
    sections.add(Part.of(labelled, steps));
    made++;
  }
}
