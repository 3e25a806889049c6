package dev.tasuki.catalogue.shell;

/** How a shell reads a character: as code, in quotes, or as data. */
public enum Quoting {
  CODE,
  ARITHMETIC,
  SINGLE_QUOTES,
  /** Between {@code $'} and {@code '}. */
  DOLLAR_QUOTES,
  DOUBLE_QUOTES,
  /** After a backslash. */
  ESCAPED,
  COMMENT,
  HERE_DOCUMENT,
  /** In a here-document whose delimiter is quoted. */
  LITERAL_DOCUMENT;

  /** Whether {@code $NAME} is a variable here. */
  public boolean expands() {
    return switch (this) {
      case CODE, ARITHMETIC, DOUBLE_QUOTES, HERE_DOCUMENT -> true;
      case SINGLE_QUOTES, DOLLAR_QUOTES, ESCAPED, COMMENT, LITERAL_DOCUMENT -> false;
    };
  }
}
