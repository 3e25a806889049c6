package dev.tasuki.cli.oncall;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TypedMoments;
import dev.tasuki.protocol.oncall.ShiftRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "take", description = "Takes over a shift: you are on call instead.")
final class TakeShiftCommand extends ShiftCommand {
  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "Start, such as 18:00 or 2027-01-08T18:00. Default: now.")
  @Nullable String from;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "End, at most 14 days later. Default: the next hand-over.")
  @Nullable String until;

  @Override
  public ExitCode execute() {
    TypedMoments moments = new TypedMoments(this);
    return send(
        ShiftRequest.TAKE,
        // A day begins at its beginning; a time of day is the next such.
        Optional.ofNullable(from)
            .map(typed -> typed.contains(":") ? moments.future(typed) : moments.past(typed)),
        Optional.ofNullable(until).map(moments::future));
  }
}
