package dev.tasuki.cli;

/** Headings, and lines below them. */
public final class IndentedText {
  private final boolean color;
  private final StringBuilder text = new StringBuilder();

  public IndentedText(boolean color) {
    this.color = color;
  }

  public void head(String title) {
    line(0, color ? "\u001b[1m" + title + "\u001b[0m" : title);
  }

  public void line(int depth, String line) {
    text.repeat("  ", depth).append(line).append('\n');
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
