package dev.tasuki.activities.script.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.ShortText;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.sshd.client.channel.ChannelExec;

/**
 * One {@code sh} on a host. It gets its program only after it has answered a greeting, so a dead
 * connection or a refusal by sudo is found while it is still certain that nothing was sent.
 */
final class ShellChannel {
  private static final Pattern ANSWER = Pattern.compile("tasuki-account:(.*)\n");
  private static final Duration OPENING = Duration.ofSeconds(10);
  private static final Duration ANSWERING = Duration.ofSeconds(30);
  private static final int LONGEST_EXCERPT = 300;

  private final Capture stdout = new Capture();
  private final Capture stderr = new Capture();
  private final ChannelExec channel;
  private boolean closed;

  private ShellChannel(ChannelExec channel) {
    this.channel = channel;
  }

  static ShellChannel open(StrictSession session, String command) throws IOException {
    try {
      ShellChannel shell = new ShellChannel(session.createExecChannel(command));
      shell.channel.setOut(shell.stdout);
      shell.channel.setErr(shell.stderr);
      shell.channel.addCloseFutureListener(_ -> shell.noteClosed());
      shell.channel.open().verify(OPENING);
      return shell;
    } catch (IllegalStateException sessionIsClosing) {
      throw new IOException(sessionIsClosing);
    }
  }

  /**
   * What a command prints in the shell, as one line; empty if the shell ended without answering.
   */
  Optional<String> ask(String command) throws IOException, InterruptedException {
    send(("echo tasuki-account: $({ " + command + "; } 2>/dev/null)\n").getBytes(UTF_8), ANSWERING);
    await(ANSWERING, () -> ANSWER.matcher(stdout.text()).find());
    Matcher answer = ANSWER.matcher(stdout.text());
    if (answer.find()) {
      stdout.clear();
      return Optional.of(answer.group(1));
    }
    requireExit();
    return Optional.empty();
  }

  /** What the command has printed in place of an answer. */
  String complaint() {
    return excerpt(stderr.text() + " " + stdout.text());
  }

  ShellResult run(byte[] program, Duration timeout) throws IOException, InterruptedException {
    stdout.clear();
    stderr.clear();
    send(program, timeout);
    await(timeout, () -> false);
    requireExit();
    return new ShellResult(
        Objects.requireNonNullElse(channel.getExitStatus(), -1), stdout.text(), stderr.text());
  }

  private void send(byte[] bytes, Duration timeout) throws IOException, InterruptedException {
    try {
      channel.getInvertedIn().write(bytes);
      channel.getInvertedIn().flush();
    } catch (IOException | IllegalStateException e) {
      // A command that exits without reading its input still has a result.
      await(timeout, () -> false);
      if (!hasExited()) {
        throw new IOException(e);
      }
    }
  }

  private void requireExit() throws EOFException {
    if (!hasExited()) {
      throw new EOFException();
    }
  }

  /** The exit status can arrive before the last output, so it does not count without the end. */
  private boolean hasExited() {
    return channel.isEofSignalled()
        && (channel.getExitStatus() != null || channel.getExitSignal() != null);
  }

  /** Waits until the channel is closed, or the condition holds. */
  private synchronized void await(Duration timeout, BooleanSupplier condition)
      throws SocketTimeoutException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!closed && !condition.getAsBoolean()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        throw new SocketTimeoutException();
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
  }

  private synchronized void noteClosed() {
    closed = true;
    notifyAll();
  }

  /** A server's words as one short line. */
  static String excerpt(String text) {
    return ShortText.of(Masks.over(text).replaceAll("[\\p{C}\\s]+", " ").strip(), LONGEST_EXCERPT);
  }

  private final class Capture extends OutputStream {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      synchronized (ShellChannel.this) {
        kept.write(bytes, offset, Math.min(length, RemoteShell.MOST_BYTES - kept.size()));
        ShellChannel.this.notifyAll();
      }
    }

    String text() {
      return kept.toString(UTF_8);
    }

    void clear() {
      kept.reset();
    }
  }
}
