package dev.tasuki.cli;

import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.LocalTimes;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;

/** A command that talks to the starter. */
public abstract class ServerCommand extends OutputCommand {
  public static final String DEFAULT_SERVER = "http://localhost:8080";
  private static final Pattern DIGEST = Pattern.compile("(?:sha256:)?([0-9a-f]{8,64})");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH);

  @Mixin ServerOptions connection = new ServerOptions();

  private final List<Api> opened = new ArrayList<>();

  public final Api api() {
    opened.add(connection.open(this));
    return opened.getLast();
  }

  final Api api(URI base, String token) {
    opened.add(ServerOptions.open(terminal(), base, token, Optional.empty()));
    return opened.getLast();
  }

  /** The JVM waits 300 ms at its exit for the thread of an open HTTP client. */
  @Override
  final void release() {
    opened.forEach(Api::close);
  }

  final URI base() {
    return connection.base(this);
  }

  /** Refuses a command that needs a reason and has none, before anything is sent. */
  public final void checkReason(UserCommand command, String reason) {
    if (command.needsReason() && reason.isBlank()) {
      throw wrongUsage("cli.reason.missing", command.words());
    }
  }

  /** The digits of a digest, or of its beginning, as it was typed. */
  public final String digestDigits(String typed) {
    var matcher = DIGEST.matcher(typed.toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw wrongUsage("cli.digest.invalid", typed);
    }
    return matcher.group(1);
  }

  /** Posts the user's request and prints the result. */
  public final ExitCode order(Api api, String path, Object request) {
    return print(
        api.post(path, request, Answer.class),
        answer -> TerminalText.line(answer.messageText().in(terminal().language())) + "\n");
  }

  /** Prints a reply as the JSON that it came in, or in words. */
  public final <T> ExitCode print(Api.Reply<T> reply, Function<T, String> words) {
    terminal().print(output == Output.json ? reply.json() + "\n" : words.apply(reply.value()));
    return ExitCode.DONE;
  }

  /** Reads {@code NAME=VALUE}. */
  public final SortedMap<String, Object> values(List<String> written) {
    SortedMap<String, Object> values = new TreeMap<>();
    for (String one : written) {
      int sign = one.indexOf('=');
      if (sign < 1) {
        throw wrongUsage("cli.answer.field", one);
      }
      values.put(one.substring(0, sign), one.substring(sign + 1));
    }
    return values;
  }

  public final String time(Instant at) {
    return TIME.format(LocalTimes.at(at, terminal().zone()));
  }

  /** The options that a suggested command needs to reach the same starter as the same user. */
  public final String connectionOptions() {
    String server = connection.server;
    Path credentials = connection.credentials;
    return (server == null ? "" : " --server " + ShellWord.of(server))
        + (credentials == null ? "" : " --credentials " + ShellWord.of(credentials.toString()));
  }

  /**
   * Prints a list as JSON, or as a table under the text {@code NAME.head}, or {@code NAME.none}.
   */
  public final <T> ExitCode printList(
      String name, Api.Reply<List<T>> reply, BiConsumer<TextTable, T> rows) {
    if (output == Output.json || reply.value().isEmpty()) {
      terminal().print((output == Output.json ? reply.json() : text(name + ".none")) + "\n");
    } else {
      TextTable listing = table(name + ".head");
      reply.value().forEach(one -> rows.accept(listing, one));
      terminal().print(listing.text());
    }
    String next = TerminalText.line(reply.headers().firstValue(RunSummary.NEXT_PAGE).orElse(""));
    reply
        .headers()
        .firstValue(RunSummary.LEFT_OUT)
        .ifPresent(
            more -> terminal().complain(text(name + ".more", TerminalText.line(more), next)));
    return ExitCode.DONE;
  }
}
