package dev.tasuki.activities.script;

/** Consecutive bytes of what a script has written. They are not masked yet. */
public final class OutputChunk {
  private final long offset;
  private final byte[] bytes;

  public OutputChunk(long offset, byte[] bytes) {
    this.offset = offset;
    this.bytes = bytes.clone();
  }

  /** The position in the whole stream. It jumps where the place has dropped output. */
  public long offset() {
    return offset;
  }

  public byte[] bytes() {
    return bytes.clone();
  }

  /** The offset of the byte after the last one. */
  public long end() {
    return offset + bytes.length;
  }
}
