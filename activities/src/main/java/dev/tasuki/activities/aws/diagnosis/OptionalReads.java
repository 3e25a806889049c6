package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.JoinedPages;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads without which a diagnosis goes on. Each that AWS refuses is named in the finding. */
final class OptionalReads {
  private final AwsCalls aws;
  private final Attempt attempt;
  private final String region;
  private final List<Text> gaps = new ArrayList<>();

  OptionalReads(AwsCalls aws, Attempt attempt, String region) {
    this.aws = aws;
    this.attempt = attempt;
    this.region = region;
  }

  /** Absent if AWS answered with an error. */
  Optional<AwsAnswer> all(AwsCall call, int mostItems) {
    try {
      AwsAnswer answer = aws.readAll(attempt, call.inRegion(region), mostItems);
      if (answer.bool(JoinedPages.TRUNCATED)) {
        missed(Text.of("aws-causes.cut", call));
      }
      return Optional.of(answer);
    } catch (AwsError e) {
      missed(DiagnoseAwsHandler.refusal(call.toString(), e));
      return Optional.empty();
    }
  }

  void missed(Text gap) {
    gaps.add(gap);
  }

  List<Text> gaps() {
    return gaps.stream().distinct().toList();
  }
}
