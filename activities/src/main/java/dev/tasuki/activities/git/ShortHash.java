package dev.tasuki.activities.git;

/** A hash as Git abbreviates it. */
public final class ShortHash {
  private static final int LENGTH = 7;

  private ShortHash() {}

  public static String of(String hash) {
    return hash.substring(0, Math.min(LENGTH, hash.length()));
  }
}
