package dev.tasuki.activities.aws.action.support;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.SupportCase;
import dev.tasuki.catalogue.aws.SupportCase.Input;
import dev.tasuki.catalogue.aws.SupportCase.Output;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Opens one case for each key. The key is in the subject, since a list of cases has only their last
 * five messages.
 */
public final class SupportCaseHandler extends AwsHandler<Input, Output> {
  private static final List<String> SEVERITIES =
      List.of("critical", "urgent", "high", "normal", "low");

  public SupportCaseHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    Optional<String> open = open(input, step);
    Map<String, String> facts =
        Map.of(SupportCase.OPEN, step.before("open", open.orElse(""), open.isPresent()));
    if (open.isPresent()) {
      return Prepared.nothing(
          facts,
          List.of(Text.of("support.open", open.get())),
          new Output(step.sent(), open.get()),
          step.sent());
    }
    List<String> offered =
        step.read(AwsCall.of("support", "DescribeSeverityLevels", Map.of()))
            .texts("severityLevels.code");
    String severity =
        SEVERITIES.stream()
            .dropWhile(one -> !one.equals(input.severity()))
            .filter(offered::contains)
            .findFirst()
            .orElse("low");
    AwsCall create =
        step.plan(
            AwsCall.of("support", "CreateCase", Map.of("subject", input.subject() + suffix(input)))
                .with("communicationBody", input.body())
                .with("severityCode", severity)
                .with("serviceCode", input.service())
                .with("categoryCode", category(input, step)));
    return Prepared.change(
        facts,
        List.of(Text.of("support.opens", severity, input.subject())),
        () -> new Output(true, step.change(create).text("caseId")));
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    return open(input, step(lost))
        .map(id -> happened(new Output(true, id)))
        .orElseGet(() -> new ProbeAnswer.DidNotHappen(Text.of("support.no-case")));
  }

  private static Optional<String> open(Input input, AwsStep step) {
    return step
        .readAll(AwsCall.of("support", "DescribeCases", Map.of("includeCommunications", false)))
        .items("cases")
        .stream()
        .filter(one -> one.text("subject").endsWith(suffix(input)))
        .map(one -> one.text("caseId"))
        .sorted()
        .findFirst();
  }

  private static String suffix(Input input) {
    return " [tasuki:" + input.key() + "]";
  }

  /** A case needs one of the categories of its service: the most general one. */
  private static String category(Input input, AwsStep step) {
    List<String> codes =
        step.read(
                AwsCall.of(
                    "support",
                    "DescribeServices",
                    Map.of("serviceCodeList", List.of(input.service()))))
            .texts("services.categories.code");
    return Stream.concat(
            Stream.of("other", "general-guidance").filter(codes::contains), codes.stream())
        .findFirst()
        .orElseThrow(() -> AwsStep.missing(input.service()));
  }
}
