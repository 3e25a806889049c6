package dev.tasuki.protocol.api;

import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;

/**
 * A standing approval, as every front end shows it. Nothing is escaped.
 *
 * @param says explains the state
 * @param sections what is fixed, what may vary, and what it may change
 * @param scripts the texts of the scripts that it covers
 * @param uses the latest first
 */
public record StandingView(
    String id,
    String runbook,
    String target,
    StandingJudge.State state,
    String says,
    @Beside Text saysText,
    int revision,
    String digest,
    String requester,
    String reason,
    Instant until,
    List<Section> sections,
    List<String> scripts,
    int timesUsed,
    List<Use> uses,
    boolean mayGrant,
    boolean mayRevoke) {
  public StandingView {
    saysText = Text.beside(says, saysText);
  }

  /** A heading and its lines. */
  public record Section(
      String title, @Beside Text titleText, List<String> lines, @Beside List<Text> lineTexts) {
    public Section {
      titleText = Text.beside(title, titleText);
      lineTexts = Text.beside(lines, lineTexts);
    }

    public static Section of(Text title, List<Text> lines) {
      return new Section(title.english(), title, Text.inEnglish(lines), lines);
    }
  }

  /**
   * A run that has used it.
   *
   * @param result the word of its final state; empty while it is open
   */
  public record Use(String run, Instant at, String result) {}
}
