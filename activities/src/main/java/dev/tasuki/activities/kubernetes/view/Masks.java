package dev.tasuki.activities.kubernetes.view;

/** Masks what looks like a credential in what programs write. */
public final class Masks {
  private Masks() {}

  /** The text, with {@code ***} where a credential seems to be. */
  public static String over(String text) {
    return dev.tasuki.catalogue.answer.Masks.over(text);
  }
}
