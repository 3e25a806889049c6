package dev.tasuki.cli;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Says what the parser of the command line has refused. Its own messages are only in English. */
final class UsageError {
  private static final int MOST_SUGGESTIONS = 3;

  private UsageError() {}

  static Text of(ParameterException failure) {
    return switch (failure) {
      case UnmatchedArgumentException unmatched when !unmatched.getUnmatched().isEmpty() ->
          Text.of(
              unmatched.isUnknownOption() ? "cli.usage.unknown-option" : "cli.usage.unexpected",
              unmatched.getUnmatched().getFirst());
      case MissingParameterException missing when !missing.getMissing().isEmpty() ->
          Text.of(
              "cli.usage.missing",
              String.join(", ", missing.getMissing().stream().map(UsageError::usage).toList()));
      case OverwrittenOptionException twice ->
          Text.of("cli.usage.twice", usage(twice.getOverwritten()));
      default ->
          failure.getArgSpec() == null || failure.getValue() == null
              ? Text.literal(String.valueOf(failure.getMessage()))
              : invalid(failure.getArgSpec(), failure.getValue());
    };
  }

  static Optional<Text> suggestion(ParameterException failure) {
    List<String> similar =
        failure instanceof UnmatchedArgumentException unmatched
            ? unmatched.getSuggestions().stream().limit(MOST_SUGGESTIONS).toList()
            : List.of();
    return similar.isEmpty()
        ? Optional.empty()
        : Optional.of(Text.of("cli.usage.similar", String.join(", ", similar)));
  }

  private static Text invalid(ArgSpec argument, String value) {
    Iterable<String> choices = argument.completionCandidates();
    return choices == null
        ? Text.of("cli.usage.invalid", usage(argument), value)
        : Text.of("cli.usage.invalid.choice", usage(argument), value, String.join(", ", choices));
  }

  private static String usage(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      return option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
    }
    return argument.paramLabel();
  }
}
