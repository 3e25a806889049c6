package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RefusalLines;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.payload.TasukiData;
import io.grpc.Status;
import io.temporal.common.converter.DataConverter;
import io.temporal.failure.ApplicationFailure;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

final class TemporalFailuresTest {
  @Test
  void anOutageThatFailsATaskKeepsItsKeyInTheHistoryAndThatOfAReleaseItsEnglish() {
    Text why = Text.of("payload.unknown-key", "k1");
    String message = RunbookError.PAYLOAD_UNREACHABLE.id() + ": " + why;
    Error outage = new Error(message, new RunbookException(RunbookError.PAYLOAD_UNREACHABLE, why));

    assertThat(readFromAHistory(new IllegalStateException("task", outage))).isEqualTo(why);
    assertThat(readFromAHistory(new Error(message))).isEqualTo(Text.literal(why.english()));
  }

  @Test
  void anErrorThatNothingHasMappedKeepsItsKeyToo() {
    Text why = Text.of("payload.unknown-key", "k1");
    DataConverter data = TasukiData.converter();

    RuntimeException read =
        data.failureToException(
            data.exceptionToFailure(new RunbookException(RunbookError.PAYLOAD_UNREACHABLE, why)));

    assertThat(TemporalFailures.text(read)).isEqualTo(why);
  }

  private static Text readFromAHistory(Throwable thrown) {
    DataConverter data = TasukiData.converter();
    return TemporalFailures.reported(data.failureToException(data.exceptionToFailure(thrown)))
        .orElseThrow()
        .text();
  }

  @Test
  void aServerThatDoesNotSayInTimeWhatItCanDoIsUnreachable() {
    RuntimeException failure =
        new IllegalStateException(
            "describe", new IllegalArgumentException("invalid expiration : PT-0.766S"));
    assertThat(TemporalFailures.ofServer(failure, "r").error())
        .isEqualTo(RunbookError.TEMPORAL_UNREACHABLE);
    assertThat(TemporalFailures.ofServer(new IllegalStateException("else"), "r").error())
        .isEqualTo(RunbookError.INTERNAL_ERROR);
  }

  @Test
  void aReplayThatWasStarvedOfProcessorTimeIsAWorkerThatDidNotAnswer() {
    assertThat(errorOfQuery("[TMPRL1101] Potential deadlock detected."))
        .isEqualTo(RunbookError.NO_WORKER);
    assertThat(errorOfQuery("[TMPRL1100] Failure handling event 5"))
        .isEqualTo(RunbookError.INTERNAL_ERROR);
  }

  private static RunbookError errorOfQuery(String trace) {
    Throwable refused = Status.INVALID_ARGUMENT.withDescription(trace).asRuntimeException();
    return TemporalFailures.ofWorker(
            new IllegalStateException("query", refused), "r", Text.literal("No answer."))
        .error();
  }

  @Test
  void aLineOfARefusalIsNeitherSplitNorTranslatedInsideItsValue() {
    String value = "Denied.\n- is: if the cost goes on.";
    Text sent =
        Text.join("\n", Text.of("decision.other-request"), Text.of("difference.was", value));
    assertThat(lines(sent.english(), sent))
        .extracting(line -> line.in(Locale.JAPANESE))
        .containsExactly("現在の承認依頼とは別の内容に対する判断です", "変更前: " + value);
  }

  private static List<Text> lines(String english, Object... details) {
    String code = RunbookError.QUESTION_CHANGED.id();
    Throwable failure =
        ApplicationFailure.newNonRetryableFailure(code + ": " + english, code, details);
    return RefusalLines.of(TemporalFailures.refusal(failure).orElseThrow().text());
  }
}
