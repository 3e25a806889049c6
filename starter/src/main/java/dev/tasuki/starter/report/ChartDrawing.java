package dev.tasuki.starter.report;

import dev.tasuki.runs.finding.SeriesChart;
import java.io.IOException;
import org.apache.pdfbox.pdmodel.PDPageContentStream;

/**
 * The frame, the marks and the line of a chart at its place on a page. They differ without colour
 * too.
 */
record ChartDrawing(SeriesChart chart, float left, float bottom, float width) {
  static final float HEIGHT = 70;

  void draw(PDPageContentStream out) throws IOException {
    out.saveGraphicsState();
    out.setLineWidth(0.5f);
    out.setStrokingColor(0.75f);
    out.addRect(left, bottom, width, HEIGHT);
    out.stroke();
    drawUsual(out);
    drawChanges(out);
    drawValues(out);
    out.restoreGraphicsState();
  }

  private void drawUsual(PDPageContentStream out) throws IOException {
    out.setStrokingColor(0.4f);
    out.setLineDashPattern(new float[] {3, 3}, 0);
    out.moveTo(left, y(chart.usual()));
    out.lineTo(left + width, y(chart.usual()));
    out.stroke();
    out.setLineDashPattern(new float[0], 0);
  }

  private void drawChanges(PDPageContentStream out) throws IOException {
    out.setLineWidth(1);
    out.setStrokingColor(0f);
    for (double change : chart.changes()) {
      out.moveTo(x(change), bottom);
      out.lineTo(x(change), bottom + HEIGHT);
      out.stroke();
    }
  }

  private void drawValues(PDPageContentStream out) throws IOException {
    out.setLineWidth(1.5f);
    out.setStrokingColor(0.2f, 0.3f, 0.75f);
    out.moveTo(x(chart.line().getFirst().x()), y(chart.line().getFirst().y()));
    for (SeriesChart.Spot spot : chart.line().subList(1, chart.line().size())) {
      out.lineTo(x(spot.x()), y(spot.y()));
    }
    out.stroke();
  }

  private float x(double inBox) {
    return left + (float) (width * inBox / SeriesChart.WIDTH);
  }

  private float y(double inBox) {
    return bottom + HEIGHT - (float) (HEIGHT * inBox / SeriesChart.HEIGHT);
  }
}
