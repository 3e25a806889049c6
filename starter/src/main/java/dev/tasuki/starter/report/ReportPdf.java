package dev.tasuki.starter.report;

import dev.tasuki.incidents.report.ReportChart;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.runs.terminal.TerminalText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.text.BreakIterator;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDPageContentStream.AppendMode;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDType0Font;

/**
 * A text on A4 pages. The glyphs that it uses are embedded, so that Japanese shows where no
 * Japanese font is installed. The same text gives the same bytes.
 */
public final class ReportPdf {
  private static final String FONT = "BIZUDPGothic-Regular.ttf";

  /** The conventional Japanese placeholder for a missing glyph. */
  private static final int MISSING = '〓';

  private static final PDRectangle PAGE = PDRectangle.A4;
  private static final float MARGIN = 50;
  private static final float RIGHT = PAGE.getWidth() - MARGIN;
  private static final float INDENT = 12;
  private static final float HEADLINE = 15;
  private static final float HEADING = 11.5f;
  private static final float BODY = 9;
  private static final float FOOT = 7.5f;
  private static final float LEADING = 1.55f;
  private static final float LABELS = 132;
  private static final float PADDING = 5;
  private static final int CAPTION = 1_000;

  /**
   * The font sizes for a table. The first size at which the table fits on its page is used, or else
   * the last.
   */
  private static final List<Float> TABLE_SIZES = List.of(BODY, 8.25f, 7.5f, 6.75f, 6f);

  private static final Pattern NAME_PARTS = Pattern.compile("\\w[-.]\\w");

  private final PDDocument document;
  private final PDType0Font font;
  private final CmapLookup glyphs;
  private final List<List<Shape>> pages = new ArrayList<>();
  private float height;

  private sealed interface Shape {}

  /** A piece of text at its place; a heading has a rule under it. */
  private record Placed(String text, float size, float x, float y, boolean ruled)
      implements Shape {}

  /** The two cells of a row of a table. */
  private record Cells(float top, float height) implements Shape {}

  /** A chart without its words. */
  private record Plotted(ChartDrawing drawing) implements Shape {}

  /** A line in a cell. One that continues another is indented. */
  private record Line(String text, float indent) {}

  /** The lines in those cells. */
  private record Row(List<Line> label, List<Line> lines, float size) {
    float height() {
      return Math.max(label.size(), lines.size()) * size * LEADING + PADDING;
    }
  }

  private ReportPdf(PDDocument document, TrueTypeFont face) throws IOException {
    // Ligatures would be searched and copied as other characters.
    face.setEnableGsub(false);
    this.document = document;
    this.font = PDType0Font.load(document, face, true);
    this.glyphs = face.getUnicodeCmapLookup();
  }

  /**
   * The file.
   *
   * @param foot stands on every page, beside its number
   */
  public static byte[] of(IncidentText text, String foot, Locale language) {
    return of(text, Optional.empty(), foot, language);
  }

  /** The same with a chart below its table. */
  public static byte[] of(
      IncidentText text, Optional<ReportChart> chart, String foot, Locale language) {
    try (InputStream file =
            Objects.requireNonNull(ReportPdf.class.getResourceAsStream(FONT), FONT);
        TrueTypeFont face = new TTFParser().parse(new RandomAccessReadBuffer(file));
        PDDocument document = new PDDocument()) {
      ReportPdf pdf = new ReportPdf(document, face);
      pdf.layOut(text, chart);
      pdf.draw(foot);
      document.getDocumentInformation().setTitle(text.headline());
      document.getDocumentCatalog().setLanguage(language.getLanguage());
      document.setDocumentId((long) text.plain().hashCode());
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      document.save(bytes);
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException("the PDF cannot be made", e);
    }
  }

  private void layOut(IncidentText text, Optional<ReportChart> chart) throws IOException {
    for (String line : wrapped(text.headline(), HEADLINE, RIGHT - MARGIN)) {
      place(line, HEADLINE, MARGIN, false);
    }
    table(text.sections().stream().filter(it -> it.layout() == IncidentText.Layout.ROW).toList());
    int tablePages = pages.size();
    if (chart.isPresent()) {
      chart(chart.get());
    }
    // A chart that has begun a page shares it with the appendix.
    boolean pageIsNew = pages.size() > tablePages;
    for (IncidentText.Section section : text.sections()) {
      if (section.layout() == IncidentText.Layout.ROW) {
        continue;
      }
      height =
          section.layout() == IncidentText.Layout.NEW_PAGE && !pageIsNew ? 0 : height - HEADING;
      makeRoom((HEADING + 3 * BODY) * LEADING);
      place(shown(section.heading()), HEADING, MARGIN, true);
      height -= BODY / 2;
      for (String item : section.lines()) {
        makeRoom(BODY * LEADING);
        pages.getLast().add(new Placed("・", BODY, MARGIN + 2, height - BODY * LEADING, false));
        for (String line : wrapped(item, BODY, RIGHT - MARGIN - INDENT)) {
          place(line, BODY, MARGIN + INDENT, false);
        }
      }
    }
  }

  private void chart(ReportChart chart) throws IOException {
    List<String> title = wrapped(TerminalText.line(chart.series().title()), BODY, RIGHT - MARGIN);
    List<String> caption =
        wrapped(
            TerminalText.line(
                chart.period() + " " + chart.legend() + " " + chart.recovery(), CAPTION),
            FOOT,
            RIGHT - MARGIN);
    height -= PADDING;
    makeRoom(
        (title.size() * BODY + caption.size() * FOOT) * LEADING
            + ChartDrawing.HEIGHT
            + 2 * PADDING);
    for (String line : title) {
      place(line, BODY, MARGIN, false);
    }
    height -= PADDING;
    String highest = shown(chart.series().highest());
    float left = MARGIN + width(highest, FOOT) + PADDING;
    pages.getLast().add(new Placed(highest, FOOT, MARGIN, height - FOOT, false));
    height -= ChartDrawing.HEIGHT;
    pages.getLast().add(new Placed("0", FOOT, left - PADDING - width("0", FOOT), height, false));
    pages.getLast().add(new Plotted(new ChartDrawing(chart.series(), left, height, RIGHT - left)));
    for (String line : caption) {
      place(line, FOOT, MARGIN, false);
    }
  }

  private void table(List<IncidentText.Section> sections) throws IOException {
    if (sections.isEmpty()) {
      return;
    }
    height -= HEADING;
    List<Row> rows = List.of();
    for (float size : TABLE_SIZES) {
      rows = rows(sections, size);
      if (rows.stream().mapToDouble(Row::height).sum() <= height - MARGIN) {
        break;
      }
    }
    for (Row row : rows) {
      makeRoom(row.height());
      pages.getLast().add(new Cells(height, row.height()));
      cell(row.label(), row.size(), MARGIN + PADDING);
      cell(row.lines(), row.size(), MARGIN + LABELS + PADDING);
      height -= row.height();
    }
  }

  private List<Row> rows(List<IncidentText.Section> sections, float size) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (IncidentText.Section section : sections) {
      rows.add(
          new Row(
              lines(List.of(section.heading()), size, LABELS),
              lines(section.lines(), size, RIGHT - MARGIN - LABELS),
              size));
    }
    return rows;
  }

  /** Only a list needs the indent, to show where each of its items begins. */
  private List<Line> lines(List<String> items, float size, float cell) throws IOException {
    float indent = items.size() > 1 ? INDENT : 0;
    List<Line> lines = new ArrayList<>();
    for (String item : items) {
      List<String> parts = wrapped(item, size, cell - 2 * PADDING - indent);
      for (int i = 0; i < parts.size(); i++) {
        lines.add(new Line(parts.get(i), i == 0 ? 0 : indent));
      }
    }
    return lines;
  }

  private void cell(List<Line> lines, float size, float x) {
    for (int i = 0; i < lines.size(); i++) {
      float y = height - PADDING / 2 - size * ((i + 1) * LEADING - 0.4f);
      pages
          .getLast()
          .add(new Placed(lines.get(i).text(), size, x + lines.get(i).indent(), y, false));
    }
  }

  private void makeRoom(float needed) {
    if (height - needed < MARGIN) {
      pages.add(new ArrayList<>());
      height = PAGE.getHeight() - MARGIN;
    }
  }

  private void place(String line, float size, float x, boolean ruled) {
    makeRoom(size * LEADING);
    height -= size * LEADING;
    pages.getLast().add(new Placed(line, size, x, height, ruled));
  }

  /** Broken where the language allows it, and anywhere within a word that is wider than a line. */
  private List<String> wrapped(String whole, float size, float room) throws IOException {
    String text = shown(whole);
    BreakIterator breaks = BreakIterator.getLineInstance(Locale.JAPANESE);
    breaks.setText(text);
    List<String> lines = new ArrayList<>();
    int begin = 0;
    float width = 0;
    for (int at = 0; at < text.length(); ) {
      int next = text.offsetByCodePoints(at, 1);
      width += width(text.substring(at, next), size);
      if (width > room && text.charAt(at) != ' ' && at > begin) {
        int allowed = breaks.preceding(at + 1);
        while (allowed > begin && withinName(text, allowed)) {
          allowed = breaks.preceding(allowed);
        }
        int end = allowed > begin ? allowed : at;
        lines.add(text.substring(begin, end).stripTrailing());
        begin = end;
        next = end;
        width = 0;
      }
      at = next;
    }
    lines.add(text.substring(begin));
    return lines;
  }

  /** Dates, host names and ids stay in one piece. */
  private static boolean withinName(String text, int at) {
    return at >= 2
        && at < text.length()
        && NAME_PARTS.matcher(text).region(at - 2, at + 1).matches();
  }

  private float width(String text, float size) throws IOException {
    return font.getStringWidth(text) / 1_000 * size;
  }

  private String shown(String text) {
    StringBuilder shown = new StringBuilder();
    Normalizer.normalize(text, Normalizer.Form.NFC)
        .codePoints()
        .forEach(point -> shown.appendCodePoint(glyphs.getGlyphId(point) == 0 ? MISSING : point));
    return shown.toString();
  }

  private void draw(String foot) throws IOException {
    for (int i = 0; i < pages.size(); i++) {
      PDPage page = new PDPage(PAGE);
      document.addPage(page);
      String number = (i + 1) + "/" + pages.size();
      try (PDPageContentStream out =
          new PDPageContentStream(document, page, AppendMode.OVERWRITE, true)) {
        for (Shape shape : pages.get(i)) {
          switch (shape) {
            case Placed placed -> draw(placed, out);
            case Cells cells -> draw(cells, out);
            case Plotted plotted -> plotted.drawing().draw(out);
          }
        }
        draw(new Placed(shown(foot), FOOT, MARGIN, MARGIN / 2, false), out);
        draw(new Placed(number, FOOT, RIGHT - width(number, FOOT), MARGIN / 2, false), out);
      }
    }
  }

  private static void draw(Cells cells, PDPageContentStream out) throws IOException {
    float bottom = cells.top() - cells.height();
    out.saveGraphicsState();
    out.setLineWidth(0.5f);
    out.setStrokingColor(0.55f);
    out.setNonStrokingColor(0.94f);
    out.addRect(MARGIN, bottom, LABELS, cells.height());
    out.fillAndStroke();
    out.addRect(MARGIN + LABELS, bottom, RIGHT - MARGIN - LABELS, cells.height());
    out.stroke();
    out.restoreGraphicsState();
  }

  private void draw(Placed placed, PDPageContentStream out) throws IOException {
    out.beginText();
    out.setFont(font, placed.size());
    out.newLineAtOffset(placed.x(), placed.y());
    out.showText(placed.text());
    out.endText();
    if (placed.ruled()) {
      out.setLineWidth(0.5f);
      out.moveTo(MARGIN, placed.y() - 4);
      out.lineTo(RIGHT, placed.y() - 4);
      out.stroke();
    }
  }
}
