package dev.tasuki.runbook.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.link.Translation;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SkeletonsTest {
  private static final String HEAD =
      "runbook: a\ntitle: T\ncategory: c\nowner: '@sre'\ntarget: none\n";
  private static final String SKELETON =
      """
      skeleton: frame
      steps:
        - { id: first, title: First, wait: 1m }
        - { id: main, slot: required, title: Main }
        - id: extra
          slot: optional
          steps: [{ id: inner, slot: required }]
        - { id: last, finish: { outcome: done, message: Done. } }
      """;
  private static final SourceText FRAME = new SourceText("frame.yaml", SKELETON);
  private static final SourceText PLAIN = extending("main: { wait: 2m }");

  /** The key "extends" is on line 6, and "fill" on line 7. */
  private static SourceText extending(String fill) {
    return new SourceText("a.yaml", HEAD + "extends: frame\nfill: { " + fill + " }");
  }

  private static FilesChecker.Checked check(List<SourceText> own, SourceText... others) {
    return FilesChecker.check(List.of(own, List.of(others)), StandardCatalogue.get());
  }

  private static CheckedRunbook runbook(FilesChecker.Checked checked) {
    assertThat(checked.runbooks()).as("%s", checked.problems()).containsOnlyKeys("a");
    return checked.runbooks().firstEntry().getValue();
  }

  private static List<String> errors(FilesChecker.Checked checked) {
    assertThat(checked.runbooks()).isEmpty();
    return checked.problems().stream()
        .map(it -> it.place().file() + ":" + it.place().line() + " " + it.message())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          main: { wait: 2m }                        | { id: main, title: Main, wait: 2m }
          main: { wait: 2m, title: Own }            | { id: main, title: Own, wait: 2m }
          main: [{ wait: 2m }, { wait: 3m }]        | { wait: 2m }, { wait: 3m }
          main: [{ wait: 2m }], inner: { wait: 3m } | { wait: 2m }, { id: extra, steps: [{ id: inner, wait: 3m }] }
          """)
  void aRunbookIsTheSameAsIfItHadTheStepsItself(String fill, String steps) {
    SourceText whole =
        new SourceText(
            "a.yaml", HEAD + "steps: [{ id: first, title: First, wait: 1m }, " + steps + "]");
    SourceText filled = extending(fill + ", last: omit");
    var expected = runbook(check(List.of(whole))).pin();

    assertThat(runbook(check(List.of(filled, FRAME))).pin()).isEqualTo(expected);
    assertThat(runbook(check(List.of(filled), FRAME)).pin()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          first: omit                                  | 6 | requires "main"
          main: { wait: 2m }, extra: { title: E }      | 6 | requires "inner"
          main: omit                                   | 7 | "main" is required
          main: []                                     | 7 | "main" is required
          main: { wait: 2m }, first: false             | 7 | or "omit"
          main: { wait: 2m }, frist: omit              | 7 | no step "frist"
          main: { wait: 2m }, extra: omit, inner: omit | 7 | no step "inner"
          main: { wait: 2m, titel: M }                 | 7 | "titel"
          main: { title: M }                           | 7 | action, run
          """)
  void aWrongFillIsReportedOnceAtItsLine(String fill, int line, String message) {
    SourceText texts =
        new SourceText("a.ja.yaml", "texts: ja\ntitle: 題名\nfirst.title: 最初\nlast.message: 完了");
    SourceText frame = new SourceText("frame.yaml", SKELETON.replace(", title: Main", ""));

    assertThat(errors(check(List.of(extending(fill), texts, frame))))
        .singleElement()
        .asString()
        .startsWith("a.yaml:" + line)
        .contains(message);
  }

  @Test
  void aRunbookNeedsExactlyOneSkeletonAndNoStepsBesideIt() {
    SourceText both = new SourceText("a.yaml", PLAIN.content() + "\nsteps: [{ wait: 1s }]");

    assertThat(errors(check(List.of(PLAIN))))
        .containsExactly("a.yaml:6 there is no skeleton \"frame\"");
    assertThat(errors(check(List.of(both), FRAME)))
        .singleElement()
        .asString()
        .startsWith("a.yaml:8");
    assertThat(errors(check(List.of(PLAIN, FRAME, new SourceText("b.yaml", SKELETON)))))
        .anyMatch(error -> error.startsWith("b.yaml:1 another file"));
  }

  @Test
  void aMistakeInASkeletonIsReportedInAFileThatIsBeingChecked() {
    SourceText step = new SourceText("frame.yaml", SKELETON.replace("wait: 1m", "wait: soon"));
    SourceText slot = new SourceText("frame.yaml", SKELETON.replace("optional", "maybe"));

    assertThat(errors(check(List.of(PLAIN, step))))
        .singleElement()
        .asString()
        .startsWith("frame.yaml:3");
    assertThat(errors(check(List.of(PLAIN), step)))
        .singleElement()
        .asString()
        .startsWith("a.yaml:6");
    assertThat(errors(check(List.of(PLAIN, slot))))
        .map(error -> error.substring(0, error.indexOf(' ')))
        .containsExactly("a.yaml:6", "frame.yaml:6");
  }

  @Test
  void aTeamsSkeletonDoesNotChangeTheRunbooksOfALaterLayer() {
    SourceText other = new SourceText("own.yaml", SKELETON.replace("1m", "9m"));

    assertThat(runbook(check(List.of(other), PLAIN, FRAME)).pin())
        .isEqualTo(runbook(check(List.of(PLAIN, FRAME))).pin());
  }

  @Test
  void onlyTextsThatTheRunbookKeepsInheritTheirTranslation() {
    SourceText filled =
        extending(
            "main: { wait: 2m, title: Own }, last: { finish: { outcome: done, message: Over. } }");
    SourceText own = new SourceText("a.ja.yaml", "texts: ja\ntitle: 題名");
    SourceText inherited =
        new SourceText(
            "frame.ja.yaml", "texts: ja\nfirst.title: 最初\nmain.title: 本体\nlast.message: 完了");

    assertThat(
            Translation.texts(
                runbook(check(List.of(filled, own), FRAME, inherited)).definition("ja")))
        .isEqualTo(
            Map.of(
                "title", "題名", "first.title", "最初", "main.title", "Own", "last.message", "Over."));
  }
}
