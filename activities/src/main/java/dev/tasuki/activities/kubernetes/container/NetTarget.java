package dev.tasuki.activities.kubernetes.container;

import static java.util.Objects.requireNonNull;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * One thing to be reached, and the argv that tries it: {@code netcheck.sh}, which gets the parts of
 * the target as arguments and never as code.
 *
 * @param text as the runbook wrote it
 */
record NetTarget(String text, List<String> argv) {
  private static final String HOST = "([a-z0-9](?:[-a-z0-9.]{0,250}[a-z0-9])?)";
  private static final String PORT = "([1-9][0-9]{0,4})";
  private static final Pattern DNS = Pattern.compile("dns://" + HOST);
  private static final Pattern CONNECTION = Pattern.compile("(tcp|tls)://" + HOST + ":" + PORT);
  private static final Pattern WEB =
      Pattern.compile("https?://" + HOST + "(?::" + PORT + ")?(/[A-Za-z0-9._~/-]{0,200})?");
  private static final int LAST_PORT = 65_535;
  static final String SCRIPT = script("netcheck.sh");

  /**
   * Reads one.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  static NetTarget of(String text) {
    Matcher name = DNS.matcher(text);
    if (name.matches()) {
      return asking(text, "dns", group(name, 1));
    }
    Matcher connection = CONNECTION.matcher(text);
    if (connection.matches() && port(group(connection, 3))) {
      return asking(text, group(connection, 1), group(connection, 2), group(connection, 3));
    }
    Matcher web = WEB.matcher(text);
    if (web.matches() && (web.group(2) == null || port(web.group(2)))) {
      return asking(text, "web", text);
    }
    throw new RunbookException(
        RunbookError.INPUT_INVALID, Text.of("net.bad-target", AnswerLimits.text(text)));
  }

  private static String group(Matcher matched, int number) {
    return requireNonNull(matched.group(number));
  }

  private static NetTarget asking(String text, String... arguments) {
    List<String> argv = new ArrayList<>(List.of("sh", "-c", SCRIPT, "netcheck"));
    argv.addAll(List.of(arguments));
    return new NetTarget(text, List.copyOf(argv));
  }

  private static boolean port(String text) {
    return Integer.parseInt(text) <= LAST_PORT;
  }

  static String script(String name) {
    try (InputStream in = NetTarget.class.getResourceAsStream(name)) {
      String script = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      // The kubelet expands $(NAME) in arguments, and reads $$ as $.
      return script.replace("$", "$$");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
