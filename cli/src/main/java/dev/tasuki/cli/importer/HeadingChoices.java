package dev.tasuki.cli.importer;

import dev.tasuki.cli.importer.draft.Alternatives.Relation;
import dev.tasuki.cli.importer.draft.ProseWords;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;

/** Decides whether headings side by side are alternatives, or steps in order. */
final class HeadingChoices {
  private static final int MOST_OPTIONS = 40;
  private static final Pattern LETTERED =
      Pattern.compile("[(（]?[A-Za-zＡ-Ｚ][)）.．:：](?:\\s|(?=[^\\p{ASCII}]))");
  private static final Pattern SOLUTIONS =
      Pattern.compile(
          "(?i)\\b(?:solutions|options|alternatives|workarounds|fixes|remedies|repairs|remediations|mitigations)\\b"
              + "|選択肢|(?:原因|ケース|パターン|状況|症状)(?:別|ごと)");

  /** Japanese has no plural, so numbered headings under these may be the steps of one solution. */
  private static final Pattern SOLUTIONS_OR_STEPS =
      Pattern.compile(
          "(?i)解決策|回避策|対処法|対処方法|トラブルシュ|よくある|troubleshooting|\\b(?:common|known|possible)\\s(?:problems|issues|causes)"
              + "|\\b(?:modes|methods|ways|variants)$|(?:モード|方式|パターン|種類)$");

  private static final Pattern INTRODUCES =
      Pattern.compile(
          "(?i)\\bdepend(?:s|ing)\\son\\b|\\bwhichever\\b|\\bpossible\\s(?:problems|causes|fixes|solutions)|\\bthat\\s(?:matches|applies|fits)"
              + "|(?:原因|状況|症状|内容|種類)に(?:応じ|よって)|該当する|選んで|選択して");
  private static final Pattern AROUND_CHOICE =
      Pattern.compile(
          "(?i)^\\P{L}*(?:step|phase|prerequisite|prepar|before|check|confirm|identify|find|look|diagnos|investigat|verif|validat|escalat|clean\\s?up|手順\\s*\\d|ステップ)"
              + "|(?:確認|準備|前提|調査|報告|連絡)\\P{L}*$");

  /** Beside such a heading, the others describe the problem that it solves. */
  private static final Pattern PART_OF_ONE =
      Pattern.compile(
          "(?i)^(?:the\\s|current\\s|how\\sto\\s)?(?:fix(?:\\sit)?|solution|resolution|対処法?|解決策)$");

  private final List<Heading> siblings = new ArrayList<>();
  private String parent = "";
  private String introduction = "";

  private HeadingChoices(Heading heading) {
    Node first = heading;
    while (first.getPrevious() != null && !isAbove(first.getPrevious(), heading)) {
      first = first.getPrevious();
    }
    if (first.getPrevious() != null) {
      parent = MarkdownTree.title(first.getPrevious());
    }
    for (Node node = first; node != null && !isAbove(node, heading); node = node.getNext()) {
      if (node instanceof Heading other && other.getLevel() == heading.getLevel()) {
        siblings.add(other);
      } else if (siblings.isEmpty() && node instanceof Paragraph) {
        introduction += MarkdownTree.text(node) + "\n";
      }
    }
  }

  private static boolean isAbove(Node node, Heading heading) {
    return node instanceof Heading other && other.getLevel() < heading.getLevel();
  }

  static Relation relation(Heading heading) {
    Relation own = Relation.of(MarkdownTree.title(heading));
    if (own.isAlternative()) {
      return own;
    }
    List<Heading> options = new HeadingChoices(heading).options();
    if (options.size() < 2 || !options.contains(heading)) {
      return own;
    }
    return options.getFirst().equals(heading) ? Relation.FIRST_OPTION : Relation.NEXT_OPTION;
  }

  /** Whether the heading is one of the repairs that a single procedure offers. */
  static boolean isRepair(Heading heading) {
    HeadingChoices around = new HeadingChoices(heading);
    return heading.getLevel() > 2
        && (around.announced() || ProseWords.WORK_SECTION.in(around.parent));
  }

  private boolean announced() {
    return SOLUTIONS.matcher(parent).find()
        || ProseWords.ONE_OF.in(parent + "\n" + introduction)
        || INTRODUCES.matcher(introduction).find();
  }

  private List<Heading> options() {
    if (siblings.size() > MOST_OPTIONS) {
      return List.of();
    }
    List<Heading> candidates =
        siblings.stream().filter(one -> isCandidate(MarkdownTree.title(one))).toList();
    List<String> titles = candidates.stream().map(MarkdownTree::title).toList();
    boolean numbered = titles.stream().anyMatch(ProseWords.NUMBERED::in);
    boolean lettered = titles.stream().allMatch(title -> LETTERED.matcher(title).lookingAt());
    long failures =
        titles.stream()
            .filter(title -> ProseWords.FAILURE.in(title) && !ProseWords.namesPhase(title))
            .count();
    if (siblings.stream().anyMatch(one -> PART_OF_ONE.matcher(MarkdownTree.title(one)).find())) {
      return List.of();
    }
    boolean top = siblings.getFirst().getLevel() <= 2;
    boolean choice =
        (announced() && (!top || ProseWords.ONE_OF.in(introduction)) && (!numbered || !top))
            || (SOLUTIONS.matcher(parent).find() && lettered)
            || (SOLUTIONS_OR_STEPS.matcher(parent).find() && !numbered && (!top || lettered))
            || (failures >= 2 && 2 * failures > titles.size() && !numbered);
    return choice ? candidates : List.of();
  }

  private static boolean isCandidate(String title) {
    return LETTERED.matcher(title).lookingAt()
        || !(AROUND_CHOICE.matcher(title).find()
            || ProseWords.AFTERWARDS.in(title)
            || ProseWords.PART_OF_STEP.in(title)
            || (title.length() < 12
                && (ProseWords.BACKGROUND_SECTION.in(title) || ProseWords.PART_OF_FAILURE.in(title))
                && !ProseWords.FAILURE.in(title)
                && title.matches("\\w+|.{2,4}")));
  }
}
