package dev.tasuki.cli.local;

import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.runs.terminal.TerminalText;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The options that answer a waiting run. Each answer names a digest, so a CI job that is repeated
 * cannot answer a later request by accident.
 */
final class ReplyOptions {
  private static final Pattern DIGITS = Pattern.compile("(?:sha256:)?([0-9a-f]{8,64})");

  @Option(
      names = "--approve",
      paramLabel = "DIGEST",
      description = "Approves the request with this digest, of which 8 digits are enough.")
  Optional<String> approve = Optional.empty();

  @Option(
      names = "--confirm",
      paramLabel = "NAME",
      description =
          "With --approve, the name that the request asks for if the change cannot be undone.")
  String confirm = "";

  @Option(
      names = "--answer",
      paramLabel = "DIGEST=WORD",
      description =
          "Answers a form or a held step, or denies a request. The waiting run lists the words.")
  Optional<String> answer = Optional.empty();

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description =
          "With --answer, a field of the form, or an input or output of the step. Repeatable.")
  Map<String, String> values = new LinkedHashMap<>();

  @Option(
      names = "--proof",
      paramLabel = "REF",
      description = "Evidence, such as a ticket or a URL. Required for a manual change.")
  String proof = "";

  @Option(
      names = "--abort",
      paramLabel = "undo|leave",
      description = "Stops the unfinished run, and rolls its changes back or leaves them.")
  Optional<Abort> abort = Optional.empty();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, recorded with the run.")
  Optional<String> reason = Optional.empty();

  /** Named as they are typed. */
  enum Abort {
    undo,
    leave
  }

  boolean isGiven() {
    return approve.isPresent() || answer.isPresent() || abort.isPresent();
  }

  void check(TerminalCommand command) {
    if (Stream.of(approve, answer, abort).filter(Optional::isPresent).count() > 1) {
      throw command.wrongUsage("local.reply.several");
    }
    if (answer.isPresent() && !answer.get().matches("[^=]+=[a-z-]+")) {
      throw command.wrongUsage("local.reply.form", TerminalText.line(answer.get()));
    }
    if (answer.isEmpty() && (!values.isEmpty() || !proof.isEmpty())) {
      throw command.wrongUsage("local.reply.values");
    }
    if (typedDigest().isPresent() && digits().isEmpty()) {
      throw command.wrongUsage("cli.digest.invalid", TerminalText.line(typedDigest().get()));
    }
  }

  /** The beginning of the digest that is answered. */
  Optional<String> digits() {
    return typedDigest()
        .map(typed -> DIGITS.matcher(typed.toLowerCase(Locale.ROOT)))
        .filter(Matcher::matches)
        .map(digits -> digits.group(1));
  }

  String word() {
    return answer.map(typed -> typed.substring(typed.indexOf('=') + 1)).orElse(UserReply.APPROVE);
  }

  /** The answer to the item that has that digest. */
  UserReply to(OpenItem item, TerminalCommand command) {
    String word = word();
    boolean approves = approve.isPresent() && item instanceof OpenItem.Gate;
    if (!approves && !item.words().contains(word)) {
      throw command.wrongUsage("local.reply.word", word, String.join(", ", item.words()));
    }
    return new UserReply(word, false, new TreeMap<>(values), reason.orElse(""), proof, confirm);
  }

  private Optional<String> typedDigest() {
    return approve.or(() -> answer.map(typed -> typed.substring(0, typed.indexOf('='))));
  }
}
