package dev.tasuki.protocol.api;

import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.asked.ScriptCard;
import dev.tasuki.runs.view.run.RunStatus;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import dev.tasuki.values.type.VisibleText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A standing approval, as every front end shows it. Nothing is escaped.
 *
 * @param saysText explains the state
 * @param digest of the request and its revision, so it changes with each suspension
 * @param sections what is fixed, what may vary, and what it may change
 * @param scripts the texts of the scripts that it covers
 * @param uses the latest first
 */
public record StandingView(
    String id,
    String runbook,
    String target,
    StandingJudge.State state,
    @WithEnglish("says") Text saysText,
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
  /** The runbook, and its target if it has one. */
  public String subject() {
    return target.equals(Target.none().name()) ? runbook : runbook + " (" + target + ")";
  }

  public Text title() {
    return Text.of("standing.title", id, subject());
  }

  public Text stateInWords() {
    return switch (state) {
      case WAITING -> Text.of("standing.state.waiting");
      case SUSPENDED -> Text.of("standing.state.suspended");
      case LAPSED -> Text.of("standing.state.lapsed");
      case ACTIVE -> Text.of("standing.state.active");
      case OUTDATED -> Text.of("standing.state.outdated");
      case EXPIRED -> Text.of("standing.state.expired");
      case REVOKED -> Text.of("standing.state.revoked");
      case REPLACED -> Text.of("standing.state.replaced");
    };
  }

  public Text requestInWords() {
    return Text.of("standing.requested-by", requester, reason);
  }

  public Text usesInWords() {
    return timesUsed == 0 ? Text.of("standing.unused") : Text.of("standing.times-used", timesUsed);
  }

  /** One card with the scripts under their numbers, or none if there is no script. */
  public List<ScriptCard> scriptCards(Locale language) {
    List<ScriptCard.Listing> listings =
        IntStream.range(0, scripts.size())
            .mapToObj(at ->
                ScriptCard.listing(Text.of("standing.script", at + 1), scripts.get(at), language))
            .toList();
    return listings.isEmpty()
        ? List.of()
        : List.of(new ScriptCard(Text.of("asked.script.heading").in(language), listings));
  }

  /** A heading and its lines. */
  public record Section(
      @WithEnglish("title") Text titleText, @WithEnglish("lines") List<Text> lineTexts) {
    public Section {
      lineTexts = List.copyOf(lineTexts);
    }

    public static Section of(Text title, List<Text> lines) {
      return new Section(title, lines);
    }

    /** The whole lines, with line breaks and invisible characters spelled out. */
    public List<String> visibleLines(Function<Text, String> inWords) {
      return lineTexts.stream().map(inWords).map(VisibleText::of).map(VisibleText::ofCode).toList();
    }
  }

  /**
   * A run that has used it.
   *
   * @param result the word of its final state; empty while it is open
   */
  public record Use(String run, Instant at, String result) {
    public String resultIn(Locale language) {
      return result.isEmpty()
          ? Text.of("standing.use-open").in(language)
          : RunStatus.of(result, Mode.EXECUTE.word(), language).words();
    }
  }
}
