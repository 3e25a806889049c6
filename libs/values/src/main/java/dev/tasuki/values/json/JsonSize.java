package dev.tasuki.values.json;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Measures a value's JSON without keeping it. */
public final class JsonSize extends OutputStream {
  private long left;

  private static final class ExceededException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  private JsonSize(long bytes) {
    left = bytes;
  }

  /** Writes the value only as far as the limit, so that a huge one costs little. */
  public static boolean isAtMost(Object value, long bytes) {
    return new JsonSize(bytes).takes(value);
  }

  public static long of(Object value) {
    JsonSize size = new JsonSize(Long.MAX_VALUE);
    var _ = size.takes(value);
    return Long.MAX_VALUE - size.left;
  }

  private boolean takes(Object value) {
    try {
      Json.mapper().writeValue(this, value);
      return true;
    } catch (ExceededException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[1], 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    left -= length;
    if (left < 0) {
      throw new ExceededException();
    }
  }
}
