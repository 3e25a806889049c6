package dev.tasuki.starter.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.report.ReportChart;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.runs.finding.SeriesChart;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportPdfTest {
  private static final String LONG = "決済サービスで障害が発生し、髙橋さんが切り戻しを承認しました。".repeat(10) + "x".repeat(300);
  private static final IncidentText TEXT =
      new IncidentText(
          "障害報告書 INC-2026-0142 · office",
          List.of(
              new IncidentText.Section("3. 原因", List.of(LONG, "no glyph: 🔥")),
              new IncidentText.Section(
                  "5. 対応経緯", IntStream.range(0, 80).mapToObj(i -> "記録 " + i).toList())));

  @Test
  void everyCharacterIsOnAPageInAnEmbeddedFont() throws IOException {
    List<Float> rightEdges = new ArrayList<>();
    PDFTextStripper reader =
        new PDFTextStripper() {
          @Override
          protected void processTextPosition(TextPosition character) {
            rightEdges.add(character.getEndX());
            super.processTextPosition(character);
          }
        };
    try (PDDocument read = Loader.loadPDF(ReportPdf.of(TEXT, "INC-2026-0142", Locale.JAPANESE))) {
      assertThat(reader.getText(read).replace("\n", ""))
          .contains("障害報告書 INC-2026-0142 · office", LONG, "no glyph: 〓", "記録 79", "2/2");
      assertThat(Collections.max(rightEdges)).isBetween(530f, 550f);
      PDResources resources = read.getPage(0).getResources();
      assertThat(resources.getFontNames()).isNotEmpty();
      for (COSName font : resources.getFontNames()) {
        assertThat(resources.getFont(font).isEmbedded()).isTrue();
      }
    }
  }

  @Test
  void aFullTableStaysOnTheFirstPageAndTheAppendixBeginsTheSecond() throws IOException {
    List<IncidentText.Section> sections = new ArrayList<>();
    for (int row = 0; row < 13; row++) {
      sections.add(
          new IncidentText.Section(
              "項目 " + row, List.of("一", "二", "三", "四"), IncidentText.Layout.ROW));
    }
    sections.add(new IncidentText.Section("付録", List.of("記録"), IncidentText.Layout.NEW_PAGE));
    PDFTextStripper first = new PDFTextStripper();
    first.setEndPage(1);
    try (PDDocument read =
        Loader.loadPDF(ReportPdf.of(new IncidentText("障害報告書", sections), "a", Locale.JAPANESE))) {
      assertThat(read.getNumberOfPages()).isEqualTo(2);
      assertThat(first.getText(read)).contains("項目 12").doesNotContain("付録");
    }
  }

  @Test
  void noLineEndsWithinADateOrAHostName() throws IOException {
    List<String> names = List.of("2027-01-09", "ip-10-0-1-12.ap-northeast-1.compute.internal");
    List<String> items =
        IntStream.range(0, 50).mapToObj(i -> "a ".repeat(i) + String.join(" ", names)).toList();
    IncidentText text = new IncidentText("Report", List.of(new IncidentText.Section("Log", items)));
    try (PDDocument read = Loader.loadPDF(ReportPdf.of(text, "a", Locale.ENGLISH))) {
      assertThat(List.of(new PDFTextStripper().getText(read).split("[\\s・]+", -1)))
          .filteredOn(names::contains)
          .hasSize(2 * items.size());
    }
  }

  @Test
  void theSameTextGivesTheSameSmallFile() {
    assertThat(ReportPdf.of(TEXT, "a", Locale.JAPANESE))
        .isEqualTo(ReportPdf.of(TEXT, "a", Locale.JAPANESE))
        .hasSizeLessThan(200_000);
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "14, 2"})
  void aChartFollowsTheTableAndAddsNoPage(int rows, int pageOfChart) throws IOException {
    List<IncidentText.Section> sections =
        new ArrayList<>(
            Collections.nCopies(
                rows,
                new IncidentText.Section(
                    "Field", List.of("a", "b", "c", "d"), IncidentText.Layout.ROW)));
    sections.add(
        new IncidentText.Section("Appendix", List.of("Log"), IncidentText.Layout.NEW_PAGE));
    List<SeriesChart.Spot> line =
        List.of(
            new SeriesChart.Spot(0, 98),
            new SeriesChart.Spot(100, 0),
            new SeriesChart.Spot(400, 5),
            new SeriesChart.Spot(450, 98),
            new SeriesChart.Spot(600, 97));
    SeriesChart series =
        new SeriesChart(
            "failing\nrequests",
            Instant.EPOCH,
            Instant.EPOCH.plusSeconds(600),
            "35%",
            "0%",
            line,
            98,
            false,
            OptionalDouble.empty(),
            List.of(390.0));
    byte[] pdf =
        ReportPdf.of(
            new IncidentText("Report", sections),
            Optional.of(new ReportChart(series, "From then.", "Lines.", "No request fails.")),
            "a",
            Locale.ENGLISH);
    PDFTextStripper page = new PDFTextStripper();
    page.setStartPage(pageOfChart);
    page.setEndPage(pageOfChart);
    try (PDDocument read = Loader.loadPDF(pdf);
        InputStream drawn = read.getPage(pageOfChart - 1).getContents()) {
      assertThat(read.getNumberOfPages()).isEqualTo(2);
      assertThat(page.getText(read)).contains("failing requests", "35%", "No request fails.");
      assertThat(new String(drawn.readAllBytes(), UTF_8).lines())
          .as("the line, the usual value and the change")
          .filteredOn(it -> it.endsWith(" l"))
          .hasSizeGreaterThanOrEqualTo(line.size() + 1);
    }
  }
}
