package dev.tasuki.cli.importer;

import static dev.tasuki.cli.importer.draft.DraftStep.map;

import dev.tasuki.cli.importer.command.ShellSession;
import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftBody;
import dev.tasuki.cli.importer.draft.DraftOrigin;
import dev.tasuki.cli.importer.draft.DraftStep;
import dev.tasuki.cli.importer.draft.DraftText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;

/** Reads a Markdown file from top to bottom. What becomes no step stays as a comment. */
final class MarkdownSteps {
  private static final Pattern SHELL =
      Pattern.compile("(ba|z|k)?sh(ell)?([-_]?(session|script))?|console|terminal");
  private static final Pattern OTHER_PROGRAM =
      Pattern.compile(
          "(my|p|pg|postgre)?sql|powershell|ps1?|pwsh|bat(ch)?|cmd|fish|py(thon)?|ruby");
  private static final Pattern DATA =
      Pattern.compile("ya?ml|json[c5]?|xml|ini|toml|diff|log|output|mermaid|hcl|promql");
  private static final Pattern LOOKS_TYPED =
      Pattern.compile(
          "\\s*(?:#\\x20(?:kubectl|aws)\\x20|(?:kubectl|ｋｕｂｅｃｔｌ|aws|ａｗｓ|eksctl|helm|oc|argocd|terraform|docker|git|sudo|ssh|curl|export|systemctl"
              + "|journalctl|psql|mysql|etcdctl|cd|cat|echo|rm|dig)[\\s\u3000\u00A0]|\\./\\w|[A-Z][A-Z0-9_]*=\\S)");
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?s)\\s*(?:\\$\\s*)?(?:kubectl\\s+(?:-\\S+|get|describe|logs|top|drain|cordon|uncordon|delete|scale|rollout|apply|patch"
              + "|exec|label|annotate|taint|set|edit|create|wait|events|debug)\\s+\\S|aws\\s+(?:--|s3\\s|[a-z0-9-]+\\s+(?:wait\\s|[a-z]+-[a-z]))).*");

  private final Draft draft;
  private final MarkdownTree tree;
  private final ShellSession shell;
  private final List<OpenSection> sections = new ArrayList<>();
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
  private int headingLine;

  /** The prose under the heading, and the last of it. */
  private final List<String> prose = new ArrayList<>();

  private String lead = "";
  private int made;
  private int madeBeforeHeading;

  /** The whole file, or a section that runs only if a person says so. */
  private record OpenSection(int level, String heading, List<DraftStep> steps) {}

  private MarkdownSteps(Draft draft, MarkdownTree tree, String text) {
    this.draft = draft;
    this.tree = tree;
    shell = new ShellSession(draft, text);
    title = tree.title;
    sections.add(new OpenSection(0, "", new ArrayList<>()));
  }

  static DraftBody read(Draft draft, MarkdownTree tree, String text) {
    MarkdownSteps reader = new MarkdownSteps(draft, tree, text);
    reader.block(tree.root);
    reader.endSections(1);
    return new DraftBody(
        reader.title,
        reader.summary,
        reader.sections.getFirst().steps(),
        List.of(),
        reader.comments);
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
      case ListItem item -> item(item);
      case TableRow row -> row(row);
      default -> MarkdownTree.children(node).forEach(this::block);
    }
  }

  private void heading(Heading next) {
    String text = DraftText.line(MarkdownTree.text(next), 200);
    boolean first = headingLine == 0 && made == 0;
    endSections(next.getLevel());
    heading = text;
    headingLine = MarkdownTree.line(next);
    madeBeforeHeading = made;
    prose.clear();
    lead = "";
    if (first && (title.isEmpty() || next.getLevel() == 1)) {
      title = title.isEmpty() ? text : title;
      return;
    }
    comments.add("== " + text);
    if (ProseWords.OPTIONAL_SECTION.in(text)) {
      sections.add(new OpenSection(next.getLevel(), text, new ArrayList<>()));
    }
  }

  private void endSections(int level) {
    endItems();
    if (made == madeBeforeHeading
        && !prose.isEmpty()
        && !heading.equals(title)
        && ProseWords.WORK_SECTION.in(heading)
        && !ProseWords.BACKGROUND_SECTION.in(heading)) {
      comments.removeAll(prose);
      task(String.join("\n", prose), headingLine, heading, "", true);
    }
    while (sections.getLast().level() >= level) {
      OpenSection section = sections.removeLast();
      if (!section.steps().isEmpty()) {
        DraftStep ask =
            draft
                .ask(
                    "section",
                    draft.text("ask.section", section.heading()),
                    map("needed", map("type", "bool")))
                .decide(draft.text("todo.section", section.heading()));
        DraftStep group =
            new DraftStep()
                .set("title", section.heading())
                .set("when", new DraftStep.Condition("steps." + ask.id() + ".needed"))
                .set("steps", section.steps());
        sections.getLast().steps().addAll(List.of(ask, group));
      }
    }
  }

  private void paragraph(Node node) {
    List<String> lines = tree.written(node);
    int first = 0;
    while (first < lines.size() && !isTyped(lines.get(first))) {
      first++;
    }
    if (first == lines.size()) {
      sentence(MarkdownTree.text(node), MarkdownTree.code(node), MarkdownTree.line(node));
      return;
    }
    sentence(String.join("\n", lines.subList(0, first)), List.of(), MarkdownTree.line(node));
    commands(lines.subList(first, lines.size()), MarkdownTree.line(node) + first);
  }

  private static boolean isTyped(String line) {
    return line.startsWith("$ ") || COMMAND.matcher(line).matches();
  }

  private void sentence(String text, List<String> code, int line) {
    if (text.isBlank()) {
      return;
    }
    if (summary.isEmpty() && made == 0 && sections.size() == 1) {
      summary = text;
    }
    comments.add(text);
    prose.add(text);
    afterItem = false;
    List<String> commands = code.stream().filter(one -> COMMAND.matcher(one).matches()).toList();
    String around = text;
    for (String command : commands) {
      around = around.replace(command, "");
    }
    if (around.codePoints().anyMatch(Character::isLetter)) {
      lead = around;
    }
    if (!commands.isEmpty()
        && !ProseWords.PROHIBITION.in(around)
        && !ProseWords.BACKGROUND_SECTION.in(heading)) {
      List<DraftStep> steps = commands(commands, line);
      if (!steps.isEmpty() && around.codePoints().anyMatch(Character::isLetter)) {
        steps.getFirst().decide(draft.text("todo.sentence"));
      }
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
    sentence(MarkdownTree.text(row), code, MarkdownTree.line(row));
  }

  private void item(ListItem item) {
    int before = made;
    int commentsBefore = comments.size();
    int itemsBefore = items.size();
    MarkdownTree.children(item).forEach(this::block);
    if (made != before || comments.size() <= commentsBefore) {
      return;
    }
    List<String> own = comments.subList(commentsBefore, comments.size());
    String text = String.join("\n", own);
    boolean step = item.getParent() instanceof OrderedList || text.matches("(?s)\\[[\\x20xX]].*");
    boolean onlyLink = String.join("", tree.written(item)).matches("[^\\[]*\\[[^]]*]\\(#[^)]*\\)");
    if (step && !onlyLink && !ProseWords.BACKGROUND_SECTION.in(heading)) {
      if (itemsBefore == 0) {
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
    boolean gated = !texts.stream().allMatch(ProseWords.ONLY_LOOKS::in);
    // What has been read since belongs to the step after them.
    List<String> since =
        comments.subList(Math.min(commentsBeforeItems, comments.size()), comments.size());
    List<String> later = List.copyOf(since);
    since.clear();
    String text = one ? texts.getFirst() : "- " + String.join("\n- ", texts);
    task(text, itemsLine, one ? titleOf(text) : heading, "", gated);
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
    List<String> lines = text.lines().toList();
    if (text.isBlank()) {
      return;
    }
    if (OTHER_PROGRAM.matcher(language).matches()) {
      beforeCommands();
      task(text, line, titleOfStep(), draft.text("why.language", language), true);
    } else if (SHELL.matcher(language).matches()
        || (!DATA.matcher(language).matches()
            && lines.stream()
                .anyMatch(
                    one -> ShellSession.hasPrompt(one) || LOOKS_TYPED.matcher(one).lookingAt()))) {
      commands(lines, line);
    } else {
      comments.add(text.stripTrailing().indent(2).stripTrailing());
      if (language.isEmpty() && lines.size() <= 3 && text.matches("(?s)\\s*[a-z][\\w-]*\\x20.*")) {
        comments.removeLast();
        beforeCommands();
        task(text, line, titleOfStep(), "", true);
      }
    }
  }

  private List<DraftStep> commands(List<String> lines, int line) {
    beforeCommands();
    ShellSession.BlockSteps read = shell.read(lines, line, titleOfStep());
    if (!read.steps().isEmpty()) {
      if (ProseWords.CONDITION.in(lead) || ProseWords.PROHIBITION.in(lead)) {
        read.steps()
            .getFirst()
            .decide(draft.text("todo.condition", DraftText.line(DraftText.masked(lead), 200)));
      }
      add(read.steps());
    }
    // A block that only sets variables is part of its item all the same.
    made++;
    lead = "";
    comments.addAll(read.after());
    return read.steps();
  }

  private String titleOfStep() {
    return titleOf(lead.isBlank() ? heading : lead);
  }

  /** The first sentence, without its number and what leads over to the command. */
  private static String titleOf(String text) {
    return DraftText.line(text, 1000)
        .replaceFirst("^(\\[[\\x20xX]]|[0-9]+(?:[.-][0-9]+)*[.)．]?(?=[\\s\u3000])|[\\s|・])+", "")
        .replaceFirst("(?s)(\\.\\s+\\p{Lu}|。|\\s\\|).*", "")
        .replaceFirst("[\\s:：.|]+$", "");
  }

  private void task(String text, int line, String named, String why, boolean gated) {
    String place = draft.text("place.line", String.valueOf(line));
    add(
        draft.byHand(
            new DraftOrigin(draft.nextOrigin(), place, named, text, text), why, gated, Map.of()));
  }

  private void add(List<DraftStep> steps) {
    steps.getFirst().commentFirst(comments);
    comments.clear();
    sections.getLast().steps().addAll(steps);
    made++;
  }
}
