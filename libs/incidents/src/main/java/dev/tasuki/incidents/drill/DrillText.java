package dev.tasuki.incidents.drill;

import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.Wording;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The latest drill of a target in words, with its score beside the last one. */
public final class DrillText {
  private DrillText() {}

  /**
   * The text.
   *
   * @param drills of one target, the newest first; at least one
   */
  public static IncidentText of(List<DrillProgress> drills, Locale language, ZoneId zone) {
    Wording words = new Wording(language, zone);
    DrillProgress drill = drills.getFirst();
    return new IncidentText(
        words.text("incidents.drill.headline", drill.scenario(), drill.target()),
        List.of(
            words.section(
                "incidents.state",
                Wording.all(
                    Stream.of(
                        stage(drill, words),
                        words.text(
                            "incidents.drill.started",
                            drill.organiser(),
                            drill.started(),
                            drill.played(),
                            drill.injects())),
                    words.ifAny("incidents.drill.objective", drill.objective()),
                    words.ifAny("incidents.drill.incident", drill.incident()),
                    words.ifAny("incidents.drill.faults", String.join(", ", drill.faults())))),
            words.section(
                "incidents.drill.left",
                drill.leftTexts().stream().map(it -> words.text("incidents.plain", it))),
            words.section(
                "incidents.drill.score",
                drill.score().stream().flatMap(score -> score(score, last(drills), words))),
            words.section(
                "incidents.drill.train",
                drill.score().stream()
                    .flatMap(score -> score.toTrain().stream())
                    .map(name -> words.text("incidents.drill.train." + name)))));
  }

  /** Why it ended. */
  public static String ending(DrillProgress.Ending ending, Wording words) {
    boolean failed = ending.why() == DrillProgress.Why.INJECT_FAILED;
    return words.text(
        "incidents.drill.ended." + ending.why().word(),
        failed ? ending.detailText() : ending.detailText().english());
  }

  /** The score for those who practised: the total, each item, and what to practise next. */
  public static List<String> score(DrillScore score, Wording words) {
    return Wording.all(
            score(score, Optional.empty(), words),
            score.toTrain().stream().map(name -> words.text("incidents.drill.train." + name)))
        .toList();
  }

  private static String stage(DrillProgress drill, Wording words) {
    String after =
        !drill.over()
            ? "incidents.drill.putting-back"
            : drill.leftTexts().isEmpty()
                ? "incidents.drill.put-back"
                : "incidents.drill.not-put-back";
    return drill
        .ending()
        .map(it -> words.text(after, ending(it, words)))
        .orElse(words.text("incidents.drill.playing", drill.until()));
  }

  /** The last that was run to its end: of the same scenario, or else of any. */
  private static Optional<DrillProgress> last(List<DrillProgress> drills) {
    List<DrillProgress> earlier =
        drills.stream()
            .skip(1)
            .filter(it ->
                it.score().isPresent()
                    && it.ending().filter(end -> end.why().playedOut()).isPresent())
            .toList();
    return earlier.stream()
        .filter(it -> it.scenario().equals(drills.getFirst().scenario()))
        .findFirst()
        .or(() -> earlier.stream().findFirst());
  }

  private static Stream<String> score(
      DrillScore score, Optional<DrillProgress> last, Wording words) {
    List<DrillScore.Item> before =
        last.flatMap(DrillProgress::score).map(DrillScore::items).orElse(List.of());
    return Wording.all(
        Stream.of(words.text("incidents.drill.total", score.total())),
        last.stream()
            .map(it ->
                words.text(
                    "incidents.drill.total.last",
                    it.score().orElseThrow().total(),
                    it.scenario(),
                    it.started())),
        score.items().stream()
            .map(item -> {
              String line =
                  words.text(
                      "incidents.drill.item",
                      words.text("incidents.drill.item." + item.name()),
                      item.points(),
                      item.possible());
              return before.stream()
                  .filter(it -> it.name().equals(item.name()))
                  .findFirst()
                  .map(it -> words.text("incidents.drill.item.last", line, it.points()))
                  .orElse(line);
            }));
  }
}
