package dev.tasuki.activities.script.ssm;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellProgram;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPInputStream;

/**
 * A shell of one user through Run Command. Every answer is encrypted, and so is a request with
 * secrets. {@code envelope.sh} is the other end.
 */
final class EncryptedShell implements RemoteShell {
  private static final String ENVELOPE = ShellProgram.resource(EncryptedShell.class, "envelope.sh");

  /** Run Command returns 24,000 characters, of which the key and the length take 360. */
  private static final int PAGE = 23_500;

  private static final int MOST_PAGES = 10;

  /** What the requests of a shell do. */
  enum Use {
    /** They can be repeated, and contain no secret. */
    SUPERVISE,
    START,
    START_WITH_SECRETS
  }

  private final InstanceCommands commands;
  private final String user;
  private final Use use;

  EncryptedShell(InstanceCommands commands, String user, Use use) {
    this.commands = commands;
    this.user = user;
    this.use = use;
  }

  @Override
  public ShellResult run(byte[] program, Duration timeout, Runnable beforeSending) {
    String id = UUID.randomUUID().toString();
    ShellProgram request =
        use == Use.START_WITH_SECRETS
            ? envelope(id)
                .set("_encrypted", encrypt(id, program, timeout))
                .add("decrypt_request && exchange")
            : withRequest(envelope(id), program).add("exchange");
    String command = commands.send(request.text(), timeout, beforeSending);
    try {
      return answer(id, commands.output(command, timeout), timeout);
    } catch (RuntimeException e) {
      // Once a start is sent, not even a denied read says that the script did not begin.
      throw use == Use.SUPERVISE
          ? e
          : new RunbookException(RunbookError.OUTCOME_UNKNOWN, CauseText.message(e), e);
    }
  }

  /** A command is text, so a program in another encoding travels as Base64. */
  private static ShellProgram withRequest(ShellProgram envelope, byte[] program) {
    String text = new String(program, UTF_8);
    return Arrays.equals(text.getBytes(UTF_8), program)
        ? envelope.set("_request", text)
        : envelope
            .set("_bytes", Base64.getEncoder().encodeToString(program))
            .add("_request=$(printf %s \"$_bytes\" | base64 -d)");
  }

  private String encrypt(String id, byte[] program, Duration timeout) {
    String key = ask(envelope(id).add("offer_key"), timeout);
    try {
      return new OpensslCipher(key).encrypt(InstanceCommands.gzip(program));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw unreadable();
    }
  }

  private ShellResult answer(String id, String output, Duration timeout) {
    List<String> lines = output.strip().lines().toList();
    if (lines.size() != 3 || !lines.get(1).matches("\\d{1,9}")) {
      throw unreadable();
    }
    int length = Integer.parseInt(lines.get(1));
    StringBuilder pages = new StringBuilder(lines.getLast());
    for (int from = PAGE; from < length; from += PAGE) {
      if (pages.length() != from || length > MOST_PAGES * PAGE) {
        throw unreadable();
      }
      pages.append(ask(envelope(id).set("_from", from).add("next_page"), timeout));
    }
    return decrypt(lines.getFirst(), pages.toString());
  }

  private static ShellResult decrypt(String key, String answer) {
    try (GZIPInputStream in =
        new GZIPInputStream(new ByteArrayInputStream(new OpensslCipher(key).decrypt(answer)))) {
      String[] parts = new String(in.readNBytes(MOST_BYTES), UTF_8).split("\0", 3);
      if (parts.length < 3) {
        throw unreadable();
      }
      return new ShellResult(Integer.parseInt(parts[1]), parts[0], parts[2]);
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw unreadable();
    }
  }

  private String ask(ShellProgram program, Duration timeout) {
    return commands.output(commands.send(program.text(), timeout, () -> {}), timeout).strip();
  }

  private ShellProgram envelope(String id) {
    return new ShellProgram(ENVELOPE)
        .set("_id", id)
        .set("_user", user)
        .set("_page", PAGE)
        .set("_public", OpensslCipher.publicKey())
        .add("open_store");
  }

  /** It has no cause, which could quote what was decrypted or tell why decrypting failed. */
  private static RunbookException unreadable() {
    return new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("run-command.unreadable"));
  }
}
