package dev.tasuki.activities.aws.action.path;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.aws.TracePath.Input;
import dev.tasuki.catalogue.aws.TracePath.Output;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Traces a VPC connection, and reports the first obstacle, any further ones, and what could not be
 * checked.
 */
public record TracePathHandler(AwsSteps steps) implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    VpcReads reads = new VpcReads(steps.of(attempt), input.region());
    PathEnd from = PathEnd.find(input.source(), reads);
    PathEnd to = PathEnd.find(input.destination(), reads);
    if (!from.isKnown() && !to.isKnown()) {
      throw AwsStep.missing(input.source() + ", " + input.destination());
    }
    PathRules.Verdict verdict =
        new PathRules(reads, input.protocol(), (int) input.port()).follow(from, to);
    Optional<PathRules.Obstacle> first = verdict.obstacles().stream().findFirst();
    List<Text> more =
        Stream.concat(
                verdict.obstacles().stream().skip(1).map(PathRules.Obstacle::why),
                verdict.unchecked().stream())
            .toList();
    return new Output(
        first.map(PathRules.Obstacle::resources).orElse(List.of()),
        first
            .map(PathRules.Obstacle::why)
            .orElse(Text.of("vpc-path.open", from.address(), to.address())),
        Text.join(" ", more),
        from.isKnown() && to.isKnown()
            ? List.of(from.networkInterface(), to.networkInterface())
            : List.of(),
        List.of(from.address(), to.address()));
  }
}
