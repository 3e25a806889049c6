package dev.tasuki.cli.importer.markdown;

import dev.tasuki.cli.importer.markdown.Part.Section;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the author has said about the sections of a document, and about their machine. */
public final class SectionRoles {
  private static final Pattern NUMBERED =
      Pattern.compile(
          "(?i)\\h*(?:(?:step|手順|ステップ)\\h*\\p{Nd}|\\p{Nd}+(?:[.-]\\p{Nd}+)*[.)．）:]|[①-⑳])");

  private static final Pattern CONDITIONAL =
      Pattern.compile(
          "(?i)\\b(?:roll(?:ing)?.?back|back.?out|revert|undo|abort|troubleshoot|recover|restor|fall.?back|escalat|emergenc"
              + "|fail(?:s|ed|ure)|error|problem|issue|option|alternativ|uninstall|tear.?down|(?:if|when|unless|only|in case)\\b)"
              + "|切り?戻|ロールバック|元に戻|トラブル|復旧|リカバリ|失敗|異常|障害|エラー|緊急|場合|とき|任意|必要に応じ|オプション");

  private final Map<Integer, Role> byLine = new HashMap<>();
  private Optional<String> runner = Optional.empty();

  /** How a section takes part in a run. */
  public enum Role {
    /** Nobody has said, so the run asks, unless the section is numbered. */
    ASK,
    /** It is part of every run, and so are the headings under it. */
    SEQUENCE,
    /** It is an alternative to the sections beside it that have this role. */
    CHOICE,
    SEPARATE,
    OMIT
  }

  static boolean isNumbered(String text) {
    return NUMBERED.matcher(text).lookingAt();
  }

  /** Whether a heading may be for certain cases only, although it has a number. */
  static boolean isConditional(String title) {
    return CONDITIONAL.matcher(title).find();
  }

  /** Whether a heading says that its section is part of every run. */
  static boolean isStep(String title) {
    return isNumbered(title) && !isConditional(title);
  }

  /** The runner that the commands are meant for; empty if nobody has said. */
  public Optional<String> runner() {
    return runner;
  }

  public SectionRoles on(String name) {
    runner = Optional.of(name);
    return this;
  }

  public void set(Section section, Role role) {
    byLine.put(section.line(), role);
  }

  /**
   * Gives a role to the section with this heading, or at this line.
   *
   * @throws NotUnderstoodException unless that names one section, which has no role yet
   */
  public void set(Section root, String name, Role role) {
    List<Section> found =
        root.all()
            .skip(1)
            .filter(one -> one.title().equalsIgnoreCase(name) || name.equals("" + one.line()))
            .toList();
    if (found.isEmpty()) {
      throw new NotUnderstoodException("draft.section.unknown", name);
    }
    if (found.size() > 1) {
      String lines = found.stream().map(one -> "" + one.line()).collect(Collectors.joining(", "));
      throw new NotUnderstoodException("draft.section.several", name, lines);
    }
    if (of(found.getFirst()) != Role.ASK) {
      throw new NotUnderstoodException("draft.section.twice", name);
    }
    set(found.getFirst(), role);
  }

  public Role of(Section section) {
    return byLine.getOrDefault(section.line(), Role.ASK);
  }
}
